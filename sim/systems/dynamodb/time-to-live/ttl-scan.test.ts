import test from "ava";
import { expiredItemsAreGone } from "../../../../properties/systems/dynamodb/finals/expired-items-are-gone.ts";
import { replicasConverge } from "../../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { holds, reached, scenario } from "../../../../scenarios/engine/scenario.ts";
import { simulate } from "../../../../scenarios/engine/testing/simulate.ts";
import { type FleetOptions, fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { region } from "../../../parts/replication/region.ts";

/** Runs ten seconds of puts that expire soon, followed by `quiet` idle seconds. */
const expiring = (perSecond: number, quiet: number, options: FleetOptions) =>
  scenario({
    name: "expiring",
    question: "What does it take that items expire?",
    source: "developer guide, TTL",
    claims: [],
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
      ...region,
    },
    workload: openLoop({
      arrivals: poisson({ perSecond, rates: [{ from: seconds(10), perSecond: 0 }] }),
      writes: 1,
      keys: uniformKeys({ keys: 1_000_000 }),
      table: "t",
      attributes: [
        { name: "until", values: { kind: "instants", from: 1, below: 2 } },
        { name: "owner", values: { kind: "instants", from: 0, below: 1_000 } },
      ],
    }),
    faults: [],
    duration: seconds(10 + quiet),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: fleet(options),
        expect: [
          holds(expiredItemsAreGone),
          holds(replicasConverge),
          reached("expired-item-removed", 10 * perSecond - 90),
        ],
      },
    ],
  });

const reasons = ({ cases }: ReturnType<typeof simulate>): readonly string[] =>
  cases.flatMap(({ properties }) =>
    properties
      .filter(({ verdict, kind }) => verdict !== "holds" && kind !== "invariant")
      .map(({ name, reason }) => `${name}: ${reason}`),
  );

test("expired items are deleted even if the table is idle", (t) => {
  const result = simulate(
    expiring(20, 600, {
      tables: [{ name: "t", capacity: { mode: "on-demand" }, expiry: { attribute: "until" } }],
      maxTtlDeletionDelay: seconds(400),
    }),
  );
  t.deepEqual(reasons(result), []);
});

test("TTL deletions do not fill the queue of a GSI sized for the table's writes [slow]", (t) => {
  const provisioned = { mode: "provisioned", read: 10 } as const;
  const result = simulate(
    expiring(60, 10, {
      tables: [
        {
          name: "t",
          capacity: { ...provisioned, write: 200 },
          expiry: { attribute: "until" },
          indexes: [{ name: "by-owner", key: "owner", capacity: { ...provisioned, write: 80 } }],
        },
      ],
      maxTtlDeletionDelay: seconds(3),
      ttlScanInterval: ms(500),
      burstSeconds: 0,
      gsiMinQueueSize: 40,
    }),
    { settings: { "client.retries": "off" } },
  );
  t.deepEqual(reasons(result), []);
  t.is(result.cases[0]!.measures.throttled?.value, undefined);
  t.is(result.cases[0]!.measures.requestsServed?.value, 1);
});
