import test from "ava";
import { createUser } from "../../user.test-helper.ts";

const file = `systems: dynamodb
workload: { rate: 5, keys: 5 }
faults:
  - { at: 2s, clock-jump: followers, by: -60s }
  - { at: 2s, crash: leader }
duration: 12s
seed: 1
`;

test("run, a search and compare say how late a recovery was [slow]", async (t) => {
  const { type } = createUser(t, { "a.yaml": file });
  for (const command of ["run --no-report", "sweep --seeds 1..1", "compare --no-report"]) {
    const { out } = await type(`${command} a.yaml --jobs 1`);
    t.regex(out.replaceAll(/\s+/g, " "), /5\d\.\d s later than estimated/, command);
  }
});
