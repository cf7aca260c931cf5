import test from "ava";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { scenario } from "../../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { hotSpot, uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { region } from "../../../../sim/parts/replication/region.ts";

const bought = 20;

const overloaded = (admission: "gac" | "static" | "none") =>
  runScenario(
    scenario({
      name: "overloaded",
      topic: "throttling",
      question: "What is left of a table that is asked for more than was bought?",
      source: "made up for tests",
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 5 * bought }),
        writes: 1,
        keys: hotSpot({ share: 0.8, of: ["hot"], others: uniformKeys({ keys: 50 }) }),
        table: "orders",
        retries: false,
      }),
      faults: [],
      duration: seconds(4),
      claims: [],
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [
              { name: "orders", capacity: { mode: "provisioned", read: bought, write: bought } },
            ],
            admission,
          }),
          expect: [],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording.cases[0]!.tokens;

const least = (levels: readonly (readonly [at: number, units: number])[]): number =>
  Math.min(...levels.map(([, units]) => units));

test("shows an overloaded partition running out of tokens, and its busiest key [slow]", (t) => {
  const buckets = overloaded("static")!.buckets;
  t.deepEqual(
    buckets.map(({ of, side }) => `${side}s of a ${of}`),
    ["writes of a partition"],
    "nobody read, and nothing counts for the whole table",
  );
  const [{ perSecond, full, levels, busiest } = buckets[0]!] = buckets;
  t.is(perSecond, bought);
  t.is(full, bought * 301, "a second's worth, and five minutes' for bursts");
  t.true(levels.length > 300 && levels[0]![1] > 10 && least(levels) < 2);
  t.is(busiest?.key, "hot");
  t.true(Math.abs(busiest!.share - 0.8) < 0.1);
});

test("shows a table's tokens at the server that issues them to routers", (t) => {
  const [table, partition] = overloaded("gac")!.buckets;
  t.like(table, { name: "orders", of: "table", side: "write", perSecond: bought });
  t.true(least(table!.levels) < 0.1 * bought);
  t.is(partition?.of, "partition");
  t.true(least(partition!.levels) > 500, "it could have served more than the table had");
});

test("records no tokens without admission control [slow]", (t) => {
  t.is(overloaded("none"), undefined);
});
