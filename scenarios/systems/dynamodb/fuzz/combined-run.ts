/**
 * Combines the features that a scenario file can: any layout of Regions with any table features,
 * table changes and request options. The other generators each concentrate on a few of them.
 */

import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import type { MixKind } from "../../../../sim/client/workload/mix.ts";
import {
  drawnSorts,
  inSequence,
  randomIds,
  timeSortable,
} from "../../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../../sim/faults/cut.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../../sim/parts/replication/region.ts";
import type { IndexSpec, TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { drawDegradation, listStorageMachines } from "../../../engine/fuzz/draw-degradation.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import { fleet } from "../../dynamodb.ts";
import {
  combineFeatures,
  drawGlobalIndex,
  drawLocalIndex,
  drawSplits,
  drawStream,
  drawTimeToLive,
  drawTransactions,
  type TableFeature,
} from "./features.ts";
import { regionDelay } from "./multi-region-runs.ts";
import { drawClientSettings, drawFleetSettings } from "./settings.ts";

const duration = seconds(1.5);

const layouts: readonly Pick<TableSpec, "regions" | "strong">[] = [
  {},
  {},
  { regions: ["us", "eu"] },
  { regions: ["us", "eu", "ap"] },
  { strong: {} },
  { strong: { witness: "ap" } },
  { strong: { witness: "ap" } },
];

export const drawCombinedRun: FuzzGenerator = (random) => {
  const layout = pick(random, layouts);
  const regions = layout.regions ?? (layout.strong ? ["us", "eu", "ap"] : ["us"]);
  // With multi-Region strong consistency, a second zone has the spare node of its Region.
  const zones = ["a", "b", "c"].slice(0, layout.strong ? drawInteger(random, 1, 2) : 3);
  const topology = createMultiRegionTopology(
    Object.fromEntries(regions.map((name) => [name, zones.map((zone) => `${name}-${zone}`)])),
    () => regionDelay,
  );
  const storage = listStorageMachines(topology.zones);
  const { table, options } = drawTable(random, layout);
  const load = drawLoad(random, table, options.transactions !== undefined);
  const clientRegions = regions.filter((name) => name !== layout.strong?.witness);
  const nameIn = (region: string) => (layout.regions ? `${region}:orders` : "orders");
  const change = pick(random, [{ onDemand: true }, { read: 2_000, write: 1_500 }] as const);
  const changes = [...new Set(regions.map(nameIn))].map((name) => ({
    table: name,
    at: ms(300),
    ...change,
  }));
  return {
    system: fleet({
      ...drawFleetSettings(random),
      ...options,
      tables: [table],
      ...(table.capacity.mode === "provisioned" && { changes, capacityUpdateDelay: ms(500) }),
    }),
    topology,
    tenants: clientRegions.map((name) => ({
      name,
      zones: { [`${name}-a`]: 2 },
      workload: openLoop({
        reads: "strong",
        ...load,
        arrivals: poisson({ perSecond: 70 / clientRegions.length }),
        table: nameIn(name),
      }),
    })),
    client: drawClientSettings(random),
    faults: [
      ...drawDegradation(random, storage, duration),
      ...(layout.strong && !oneIn(random, 3) ? [drawBrokenLink(random, storage)] : []),
    ],
    randomFaults: { intensity: pick(random, [0.3, 1]) },
    duration,
  };
};

/** Two Regions lose contact, so every quorum depends on the third one, which may be a witness. */
const drawBrokenLink = (random: RandomStream, storage: readonly string[]) =>
  networkPartition({
    groups: ["us", "eu"].map((region) =>
      storage.filter((name) => name.startsWith(`storage-${region}-`)),
    ),
    from: ms(drawInteger(random, 50, 600)),
    until: duration,
  });

function drawTable(random: RandomStream, layout: (typeof layouts)[number]) {
  const base: TableSpec = {
    name: "orders",
    capacity: oneIn(random, 4)
      ? { mode: "provisioned", read: 1_000, write: 500 }
      : { mode: "on-demand" },
    partitions: drawInteger(random, 1, 2),
    sorted: oneIn(random, 3),
    ...layout,
  };
  const features = [
    drawGlobalIndex(random, duration),
    drawSecondIndex(random),
    drawSplits(random, 8),
    ...(layout.strong
      ? []
      : [drawLocalIndex(random), drawTimeToLive(random), drawTransactions(random)]),
  ].filter(() => oneIn(random, 3));
  if (layout.regions || oneIn(random, 3)) features.push(drawStream(random));
  return combineFeatures(base, features);
}

const tableKeys = { partition: "pk", sort: "sk" };

/** A GSI that is sparse, has a composite key or shares the table's partition key. */
function drawSecondIndex(random: RandomStream): TableFeature {
  const { table, options } = drawGlobalIndex(random, duration);
  const keys = pick<Partial<IndexSpec>>(random, [
    { coverage: 0.5 },
    { key: ["color", "state"] },
    { key: tableKeys.partition, tableKeys },
  ]);
  return { table: { indexes: [{ ...table!.indexes![0]!, name: "second", ...keys }] }, options };
}

const optionalKinds: readonly MixKind[] = [
  "update",
  "delete",
  "putIfAbsent",
  "conditionalPut",
  "conditionalUpdate",
  "increment",
  "query",
  "scan",
];

function drawLoad(random: RandomStream, table: TableSpec, hasTransactions: boolean): Load {
  const kinds = optionalKinds.filter(() => oneIn(random, 2));
  if (hasTransactions) kinds.push("transactWrite", "transactGet");
  const index = table.indexes && !oneIn(random, 4) ? pick(random, table.indexes) : undefined;
  const paging = {
    ...(index && { index: { name: index.name, tableKeys, ...(index.key && { by: index.key }) } }),
    ...(oneIn(random, 2) && { limit: 4 }),
    ...(oneIn(random, 4) && { filterBy: "state" }),
  };
  const sort = oneIn(random, 3)
    ? pick(random, [timeSortable, randomIds, inSequence])
    : drawnSorts({ of: 2 });
  const expiry = { name: "expires", values: { kind: "instants", from: -1, below: 3 } } as const;
  return {
    mix: { get: 4, put: 3, ...Object.fromEntries(kinds.map((kind) => [kind, 1])) },
    reads: { strong: 0.8 },
    keys: uniformKeys({ keys: pick(random, [2, 4]) }),
    valueBytes: 100,
    attributes: [
      { name: "color", values: uniformKeys({ keys: 2 }), onEveryItem: true },
      { name: "state", values: uniformKeys({ keys: 2 }), onEveryItem: true },
      { name: "rank", values: { kind: "numbers", below: 4 }, onEveryItem: true },
      ...(table.expiry ? [{ ...expiry, unindexed: true }] : []),
    ],
    queries: { wants: { kind: "all" }, ...paging },
    scans: { segments: pick(random, [1, 3]), ...paging },
    transactions: { items: 2, writes: pick(random, ["put", "update"] as const) },
    ...(table.sorted && { sort }),
    ...(oneIn(random, 2) && { finds: true }),
    ...(oneIn(random, 3) && { sets: ["color"] }),
    ...(oneIn(random, 3) && { returnsOld: true }),
    ...pick<Partial<Load>>(random, [
      {},
      {},
      {},
      { batch: 2 },
      { requires: ["state"], finds: true },
    ]),
  };
}
