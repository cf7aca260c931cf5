/**
 * Tests TTL on global tables (developer guide, TTL: deletes are replicated like any other write).
 */

import test from "ava";
import { defineFinalCheck } from "../../../../properties/contracts/property.ts";
import { expiredItemsAreGone } from "../../../../properties/systems/dynamodb/finals/expired-items-are-gone.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { holds, reached, scenario } from "../../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import { clockOffset } from "../../../faults/clock-offset.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { createMultiRegionTopology } from "../../../parts/replication/region.ts";
import { streamServer } from "../streams/stream-server.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] };

/**
 * The stream marks a TTL deletion only in the Region that performed it (developer guide, TTL and
 * Streams).
 */
const markedWhereRemoved = defineFinalCheck({
  name: "marked-where-removed",
  statement: "A removal that came from another Region is an ordinary delete in the stream.",
  source: "developer guide, TTL (the replica's record has no service identity)",
  check(world) {
    let [own, replicated] = [0, 0];
    for (const { state } of world.instancesOf(streamServer)) {
      for (const { table, shards } of state.shardsByPartition.values()) {
        for (const { event, byService, version } of shards.flatMap(({ records }) => records)) {
          if (event !== "REMOVE") continue;
          if (table.startsWith(`${version?.region}:`)) own += byService === true ? 1 : 0;
          else if (byService === true) return { verdict: "broken", checked: 1, reason: table };
          else replicated += 1;
        }
      }
    }
    const reason = `${own} removed by DynamoDB, ${replicated} by the other Region`;
    const checked = Math.min(own, replicated);
    return { verdict: checked > 0 ? "holds" : "unknown", checked, reason };
  },
});

test("a TTL deletion in one Region is replicated to the other as an ordinary delete [slow]", (t) => {
  const { result, cases } = runScenario(
    scenario({
      name: "expiring",
      question: "Does what expires go in all Regions?",
      source: "developer guide, TTL",
      claims: [],
      topology: createMultiRegionTopology(regions),
      tenants: [
        {
          name: "us",
          workload: openLoop({
            arrivals: poisson({ perSecond: 40 }),
            mix: { put: 1 },
            keys: uniformKeys({ keys: 60 }),
            valueBytes: 2_500,
            table: "us:orders",
            attributes: [{ name: "until", values: { kind: "instants", from: 1, below: 4 } }],
          }),
          zones: { "us-a": 1 },
          until: seconds(4),
        },
      ],
      // Otherwise both Regions would delete the item at the same instant.
      faults: regions.eu.map((zone) =>
        clockOffset({
          machine: `storage-${zone}-1`,
          by: ms(-1_500),
          from: ms(1),
          until: seconds(12),
        }),
      ),
      duration: seconds(10),
      settle: seconds(4),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [
              {
                name: "orders",
                capacity: { mode: "on-demand" },
                stream: { view: "new-and-old-images" },
                regions: Object.keys(regions),
                expiry: { attribute: "until" },
              },
            ],
            maxTtlDeletionDelay: seconds(1),
            ttlScanInterval: ms(100),
          }),
          expect: [
            holds(expiredItemsAreGone),
            holds(markedWhereRemoved),
            reached("expired-item-removed", 20),
          ],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording;
  const reasons = result.cases[0]!.properties.filter(
    ({ verdict, kind }) => verdict !== "holds" && kind !== "invariant",
  ).map(({ name, reason }) => `${name}: ${reason}`);
  t.deepEqual(reasons, []);
  t.not(result.verdict, "broken", result.sentence);
  const removals = cases[0]!.operations.filter(({ phase }) => phase === "service");
  t.true(removals.length >= 20);
  t.deepEqual(
    new Set(
      removals.map(({ units, otherRegionUnits }) => `${units} here, ${otherRegionUnits} there`),
    ),
    new Set(["0 here, 3 there"]),
  );
});
