import test from "ava";
import { itemCollectionsWithinSizeLimit } from "../../../../properties/systems/dynamodb/finals/item-collections-within-size-limit.ts";
import { holds, scenario } from "../../../../scenarios/engine/scenario.ts";
import { simulate } from "../../../../scenarios/engine/testing/simulate.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { drawnSorts } from "../../../client/workload/sort-keys.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import { seconds } from "../../../kernel/time.ts";
import { region } from "../../../parts/replication/region.ts";

/** One item collection limited to 40 KB. Each transaction puts three items of 2 KB. */
const createFillingScenario = (singlePartitionFastPath: boolean) =>
  scenario({
    name: "full-collections",
    question: "Do transactions keep to the limit of item collections?",
    source: "developer guide, item collections",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
      ...region,
    },
    workload: openLoop({
      arrivals: poisson({ perSecond: 20 }),
      mix: { transactWrite: 1 },
      transactions: { items: 3, token: false },
      keys: uniformKeys({ keys: 1 }),
      sort: drawnSorts({ of: 500 }),
      valueBytes: 2_000,
      table: "orders",
    }),
    faults: [],
    duration: seconds(5),
    settle: seconds(1),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: fleet({
          tables: [
            {
              name: "orders",
              capacity: { mode: "on-demand" },
              sorted: true,
              indexes: [{ name: "by-total", kind: "local", sort: "total" }],
            },
          ],
          transactions: true,
          maxItemCollectionBytes: 40_000,
          singlePartitionFastPath,
        }),
        expect: [holds(itemCollectionsWithinSizeLimit)],
      },
    ],
  });

for (const atOnce of [false, true]) {
  const way = atOnce ? "at once" : "by the ledger";
  test(`a transaction that would overflow an item collection is canceled when run ${way} [check]`, (t) => {
    const { properties, measures } = simulate(createFillingScenario(atOnce)).cases[0]!;
    const judged = properties.find(({ name }) => name === "item-collections-within-size-limit");
    t.is(judged?.verdict, "holds", judged?.reason);
    t.true(measures.transactWritesCommitted!.value >= 5, "until it is full");
    t.true(measures.itemCollectionLimitErrors!.value > 50);
    t.is(measures.retries?.value, 0);
  });
}
