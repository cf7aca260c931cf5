/**
 * Transactions are atomic only in their own Region. Other Regions receive their writes one at a
 * time (developer guide, global tables).
 */

import test from "ava";
import { regionsConverge } from "../../../../properties/systems/dynamodb/finals/regions-converge.ts";
import { streamHasEachChangeOnce } from "../../../../properties/systems/dynamodb/invariants/stream-has-each-change-once.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { holds, scenario, type Tenant } from "../../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import type { Mix } from "../../../client/workload/mix.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import { seconds } from "../../../kernel/time.ts";
import { createMultiRegionTopology } from "../../../parts/replication/region.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] };

const customers = (region: keyof typeof regions, mix: Partial<Mix>, keys: number): Tenant => ({
  name: region,
  workload: openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix,
    reads: "strong",
    keys: uniformKeys({ keys }),
    table: `${region}:orders`,
    transactions: { items: 2 },
    retries: false,
  }),
  zones: { [`${region}-a`]: 1 },
});

function run(us: Partial<Mix>, eu: Partial<Mix>, keys: number, seed = 1) {
  const { result, operations } = runScenario(
    scenario({
      ...{ name: "trial", question: "What do other Regions see?", source: "developer guide" },
      claims: [],
      topology: createMultiRegionTopology(regions),
      tenants: [customers("us", us, keys), customers("eu", eu, keys)],
      faults: [],
      duration: seconds(4),
      settle: seconds(15),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [
              {
                ...{ name: "orders", capacity: { mode: "on-demand" }, partitions: 2 },
                stream: { view: "new-and-old-images" },
                regions: Object.keys(regions),
              },
            ],
            transactions: true,
          }),
          expect: [holds(regionsConverge), holds(streamHasEachChangeOnce)],
        },
      ],
    }),
    { seed, mode: "fast", record: true },
  ).recording.cases[0]!;
  const broken = result.properties.filter(({ verdict }) => verdict === "broken");
  return { broken: broken.map(({ name, reason }) => `${name}: ${reason}`), operations };
}

test("two Regions that run transactions on the same items converge [slow]", (t) => {
  const mix = { transactWrite: 0.5, put: 0.2, delete: 0.2, transactGet: 0.1 };
  for (const seed of [1, 2]) {
    const { broken, operations } = run(mix, mix, 10, seed);
    t.deepEqual(broken, []);
    const done = operations.filter(
      ({ kind, outcome }) => kind === "transact-write" && outcome === "ok",
    );
    t.true(done.length > 30, `${done.length} done`);
  }
});

test("a transaction is atomic in its own Region, but another Region may see part of it [slow]", (t) => {
  const reads = { transactGet: 1 };
  const both = { transactWrite: 0.5, transactGet: 0.5 };
  const { broken, operations } = run(both, reads, 2);
  t.deepEqual(broken, []);
  const seen = (region: string) =>
    operations.filter(({ kind, outcome, tenant }) => {
      return kind === "transact-get" && outcome === "ok" && tenant === region;
    });
  const inPart = (region: string) =>
    seen(region).filter(({ parts = [] }) => parts[0]!.result !== parts[1]!.result).length;
  t.true(seen("us").length > 20 && seen("eu").length > 20);
  t.is(inPart("us"), 0);
  t.true(inPart("eu") > 0);
});
