import test from "ava";
import { scenario } from "../../../scenarios/engine/scenario.ts";
import { simulate } from "../../../scenarios/engine/testing/simulate.ts";
import { dynamodb } from "../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";

test("items over 400 KB are counted, consume no capacity and are not retried", (t) => {
  const { measures } = simulate(
    scenario({
      name: "too-large",
      question: "What becomes of items that are too large?",
      source: "developer guide, ServiceQuotas",
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 20 }),
        writes: 1,
        keys: uniformKeys({ keys: 100 }),
        valueBytes: 500_000,
      }),
      faults: [],
      duration: seconds(2),
      seeds: { first: 1, count: 1 },
      cases: [{ system: dynamodb(), expect: [] }],
    }),
  ).cases[0]!;
  const count = measures.requests!.value;
  t.true(count > 20);
  t.like(measures, {
    itemsTooLarge: { value: count, unit: "count" },
    writeAttemptsRejected: { value: count },
    retries: { value: 0 },
    writeUnits: { value: 0 },
  });
  t.is(measures.keysTooLong, undefined);
});
