import test from "ava";
import { indexesConverge } from "../../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { runTrial } from "../small-fleet.test-helper.ts";

test("items put by a transaction appear in the index and the stream with their attributes [slow]", (t) => {
  const { broken, verdicts } = runTrial({
    table: {
      stream: { view: "new-and-old-images" },
      indexes: [{ name: "by-total", key: "total" }],
    },
    load: {
      mix: { transactWrite: 0.8, delete: 0.2 },
      keys: uniformKeys({ keys: 30 }),
      transactions: { items: 2 },
      attributes: [{ name: "total", values: { kind: "numbers", below: 5 }, absent: 0.2 }],
    },
    judged: [indexesConverge],
    reaches: ["transaction-committed"],
  });
  t.deepEqual(broken, []);
  t.is(verdicts.get("stream-has-each-change-once"), "holds");
});
