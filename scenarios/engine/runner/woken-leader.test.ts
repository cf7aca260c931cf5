import test from "ava";
import { leaderHasAllCommitted } from "../../../properties/systems/dynamodb/invariants/leader-has-all-committed.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import aBurst from "../../catalog/generated/burst-capacity.generated.ts";
import { runScenario } from "../run.ts";

test("an idle leader that resumes after its successor took over is not counted as serving", (t) => {
  const [first] = aBurst.cases;
  const { recording } = runScenario(
    {
      ...aBurst,
      cases: [{ ...first!, expect: [] }],
      duration: seconds(4),
      faults: [pause({ machine: "storage-a-1", from: ms(426), until: ms(2_584) })],
    },
    { seed: 1, mode: "fast", record: false },
  );
  const [{ measures, properties }] = recording.result.cases as [(typeof recording.result.cases)[0]];
  t.is(measures.elections?.value, 1);
  const found = properties.find(({ name }) => name === leaderHasAllCommitted.name);
  t.is(found?.verdict, "holds", found?.reason);
});
