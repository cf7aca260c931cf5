import test from "ava";
import { streamConsumersMatchTables } from "../../../../properties/systems/dynamodb/finals/stream-consumers-match-tables.ts";
import { crash } from "../../../faults/crash.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { runTrial } from "../small-fleet.test-helper.ts";

const consumer = { table: "orders", zone: "a", kind: "aggregate" } as const;

test("consumers that process one or four batches at a time keep up with constant shard rollover", (t) => {
  const { broken, verdicts } = runTrial({
    table: { stream: { view: "new-and-old-images" } },
    system: {
      transactions: false,
      streamShardLifetime: ms(300),
      shardSyncInterval: ms(200),
      consumers: [
        { ...consumer, name: "one-by-one" },
        { ...consumer, name: "four-at-a-time", parallel: 4, batch: 5 },
      ],
    },
    load: { mix: { put: 0.5, update: 0.3, delete: 0.2 } },
    faults: [
      crash({ machine: "four-at-a-time", from: seconds(1), until: ms(1_300) }),
      crash({ machine: "streams-a", from: ms(1_500), until: ms(1_700) }),
    ],
    judged: [streamConsumersMatchTables],
    reaches: ["shard-rolled-over", "consumer-resumed"],
  });
  t.deepEqual(broken, []);
  t.is(verdicts.get("stream-has-each-change-once"), "holds");
});
