import test from "ava";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { fleet } from "../../../sim/systems/dynamodb/fleet.ts";
import type { Capacity, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { scenario } from "../scenario.ts";
import { simulate } from "../testing/simulate.ts";

const capacity: Capacity = { mode: "on-demand" };

/**
 * Runs a write workload. The default of 2,800 writes per second is more than two partitions can
 * serve.
 */
function resultOf(table: Partial<TableSpec>, perSecond = 2_800): CaseResult {
  const { cases } = simulate(
    scenario({
      name: "new-table",
      question: "Does a new table serve what it has?",
      source: "developer guide, partitions and data distribution",
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 4 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond }),
        writes: 1,
        keys: uniformKeys({ keys: 2 ** 30 }),
        table: "orders",
        retries: false,
      }),
      faults: [],
      duration: seconds(1.5),
      settle: seconds(1),
      seeds: { first: 1, count: 1 },
      cases: [{ system: fleet({ tables: [{ name: "orders", capacity, ...table }] }), expect: [] }],
    }),
  );
  return cases[0]!;
}

const servedOf = (capacity: Capacity): number | undefined =>
  resultOf({ capacity }).measures.requestsServed?.value;

test("a new on-demand table serves 2,800 writes per second [slow]", (t) => {
  t.is(servedOf({ mode: "on-demand" }), 1);
});

test("a table provisioned with 3,000 WCU serves the same writes [slow]", (t) => {
  t.is(servedOf({ mode: "provisioned", read: 3_000, write: 3_000 }), 1);
});

test("a table that DynamoDB would reject still runs, with a warning in the result", (t) => {
  const own: Capacity = { mode: "provisioned", read: 10, write: 10 };
  const { warnings, measures } = resultOf(
    { indexes: [{ name: "i", key: "k", capacity: own }] },
    20,
  );
  t.regex(warnings?.join() ?? "", /^DynamoDB would reject index i of table orders: /);
  t.is(measures.requestsServed?.value, 1);
  t.is(resultOf({}, 20).warnings, undefined);
});
