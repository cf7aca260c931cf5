/** The traffic of a workload that is described by flags or by a preset. */

import { computeCounterFraction } from "../../../../sim/client/workload/mix.ts";
import { isGeneratedSortKey } from "../../../../sim/client/workload/sort-keys.ts";
import { usesCounters } from "../../../../sim/client/workload/transactions.ts";
import { computeMaxItemSize } from "../../../../sim/client/workload/value-size.ts";
import type { DrawnWorkload } from "../../../../sim/client/workload/workload.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import {
  buildIndexModels,
  computeBilledBytes,
  computeGsiKeys,
  estimateIndexBytes,
  type PopularItem,
  validateItemSize,
} from "../index-entries.ts";
import type { PlanInput } from "../input.ts";
import { buildRateTimeline, sumBy } from "../timeline.ts";
import { listWorkloadCaveats } from "../workload-caveats.ts";
import {
  computeCollisionChance,
  computeKeyShares,
  type KeyShares,
  scaleShares,
  unboundedCount,
} from "./key-shares.ts";
import {
  type CostModel,
  computeCosts,
  countRequests,
  getStrongShare,
  type RequestCounts,
} from "./request-costs.ts";
import type { Costs, PopularKey, Traffic } from "./traffic.ts";
import { countSortKeys, type KeySpaces, modelWorkloadItems } from "./workload-items.ts";

/** @param itemCounts the requests of all tenants that use the same items, if there are others */
export function buildGeneratedTraffic(input: PlanInput, itemCounts?: RequestCounts): Traffic {
  const { table, workload, overrides } = input;
  const counts = countRequests(workload);
  const itemBytes = computeMaxItemSize(input.isPreset ? { ...workload, attributes: [] } : workload);
  const { spaces, transactionKeys } = listKeySpaces(workload, counts);
  const indexes = buildIndexModels(table, workload, listTracedItems(input, spaces));
  if (counts.write > 0) validateItemSize(indexes, itemBytes);
  const queried = indexes.find(({ index }) => index.name === overrides.index);
  const isGsiQueried = queried?.index.kind === "global";
  const items = modelWorkloadItems(
    input,
    itemCounts ?? counts,
    { spaces, transactionKeys },
    itemBytes,
  );
  const { hasNewKeys } = items;
  const hasNewSortKeys = isGeneratedSortKey(workload.sort);
  const sortKeyCount = countSortKeys(workload.sort);
  const popular = listPopularKeys(input, counts, spaces, isGsiQueried);
  const tableKeys = { popular, ...countTableKeys(workload, spaces, hasNewKeys) };
  const gsis = indexes.filter(({ index }) => index.kind === "global");
  const gsiKeys = gsis.map(({ index }) => computeGsiKeys(table, workload, index, tableKeys));
  const queryKeys = (isGsiQueried ? gsiKeys[gsis.indexOf(queried)]! : tableKeys).classes;
  const model: CostModel = {
    workload,
    counts,
    itemBytes,
    indexes,
    queried,
    queryKeys,
    itemsPerKey: queryKeys === tableKeys.classes && !hasNewSortKeys ? sortKeyCount : undefined,
    maxItemsPerKey:
      isGsiQueried && !hasNewKeys && queried.index.partitionKey === table.sortKey
        ? tableKeys.items / sortKeyCount
        : undefined,
    contention: {
      collisions: hasNewKeys ? 0 : computeCollisionChance(tableKeys.classes) / sortKeyCount,
      hottestShare: (tableKeys.classes[0]?.share ?? 0) / sortKeyCount,
    },
    hasNewKeys,
    scannedBytes: isGsiQueried ? estimateIndexBytes(table, queried, itemBytes) : (table.bytes ?? 0),
  };
  const costsAfterWrites = (writes: number, seconds?: number): Costs =>
    computeCosts(model, items.planned(writes, seconds));
  const timeline = buildRateTimeline(workload, input.length, counts);
  const billedBytes = computeBilledBytes(table, indexes, itemBytes);
  const lsis = indexes.filter(({ index }) => index.kind === "local");
  const collectionBytes = (writes: number, seconds = 0): number =>
    items.countLargestCollection(writes, seconds) * computeBilledBytes(table, lsis, itemBytes);
  const midpoint = timeline.ends[timeline.ends.length - 1]! / 2;
  const assumesMoreItems = (writes: number): boolean =>
    haveOtherUnits(
      costsAfterWrites(writes / 2, midpoint),
      computeCosts(model, items.simulated(writes / 2, midpoint)),
    );
  return {
    timeline,
    costsAfterWrites,
    bytesAfter: (writes, seconds = 0) => items.countAdded(writes, seconds) * billedBytes,
    ...(lsis.length > 0 && { largestCollection: { bytesAfter: collectionBytes } }),
    itemBytes,
    indexShares: indexes.map(({ changeCoverage }) => changeCoverage),
    keys: [tableKeys.popular, ...gsiKeys.map(({ popular }) => popular)],
    strongShare: Math.max(getStrongShare(workload), counts.transactGet / (counts.read || 1)),
    gsiReadShare: isGsiQueried ? (counts.query + counts.scan) / (counts.read || 1) : 0,
    assumesMoreItems,
    listCaveats: (outcome) =>
      listWorkloadCaveats(input, outcome, {
        model,
        timeline,
        planned: costsAfterWrites(outcome.writes / 2, midpoint),
        overwrites:
          hasNewKeys || counts.write === 0
            ? 0
            : items.planned(outcome.writes / 2, midpoint).hitRate,
        assumesMoreItems: assumesMoreItems(outcome.writes),
      }),
  };
}

function haveOtherUnits(planned: Costs, preloaded: Costs): boolean {
  const [own, other] = [planned, preloaded].map(({ read, gsiRead, write, indexUnits }) => [
    read,
    gsiRead,
    write,
    sumBy(indexUnits, (units) => units),
  ]);
  return own!.some((units, at) => Math.abs(units - other![at]!) > 0.01 * units);
}

function countTableKeys(
  { sort }: DrawnWorkload,
  spaces: readonly KeyShares[],
  hasNewKeys: boolean,
) {
  const classes = spaces.flatMap((space) => space.classes);
  const scale = 1 / sumBy(classes, ({ count, share }) => count * share);
  const partitionKeys = sumBy(classes, ({ count }) => count);
  return {
    classes: classes.map(({ count, share }) => ({ count, share: share * scale })),
    sortKeyCount: isGeneratedSortKey(sort) ? Number.POSITIVE_INFINITY : countSortKeys(sort),
    items: hasNewKeys ? unboundedCount : countSortKeys(sort) * partitionKeys,
  };
}

/** Lists the key spaces (sets of keys) of values and counters, and that of transactions only. */
function listKeySpaces(workload: DrawnWorkload, counts: RequestCounts): KeySpaces {
  const {
    keys,
    mix,
    transactions: { items = 1, hot: sharedItems = items, others: transactionOnlyKeys, writes } = {},
  } = workload;
  const transactions = counts.transactGet + counts.transactWrite;
  const singleItemRequests = counts.read + counts.write - transactions;
  const total = singleItemRequests + transactions * items;
  const sharedTransactionItems =
    transactions * (transactionOnlyKeys === undefined ? items : sharedItems);
  const counters =
    singleItemRequests * computeCounterFraction(mix) +
    (usesCounters(writes) ? sharedTransactionItems : 0);
  const sharedKeyAccesses = singleItemRequests + sharedTransactionItems;
  const spaces = [sharedKeyAccesses - counters, counters].flatMap((share, isCounter) =>
    share < 1e-12 ? [] : [scaleShares(computeKeyShares(keys, isCounter === 1), share / total)],
  );
  return {
    spaces,
    transactionKeys:
      transactionOnlyKeys &&
      scaleShares(computeKeyShares(transactionOnlyKeys), 1 - sharedKeyAccesses / total),
  };
}

const maxTracedItems = 2_000;

/**
 * Lists the items whose presence in a sparse index the plan looks up, as the event simulation does.
 * The default keys are invented, so for them the average is the better estimate.
 */
function listTracedItems(
  { table, workload: { sort }, overrides, keySalt }: PlanInput,
  spaces: readonly KeyShares[],
): readonly PopularItem[] {
  const isSparse = table.indexes.some(({ coverage = 1 }) => coverage < 1);
  if (!isSparse || overrides.keys === undefined || isGeneratedSortKey(sort)) return [];
  const sortKeyCount = countSortKeys(sort);
  const total = sumBy(spaces, ({ classes }) => sumBy(classes, ({ count, share }) => count * share));
  return spaces
    .flatMap(({ popular }) => popular.slice(0, maxTracedItems / sortKeyCount))
    .flatMap(({ name, share }) =>
      Array.from({ length: sortKeyCount }, (_, position) => ({
        key: itemKey(name, sort && position, keySalt),
        share: share / total / sortKeyCount,
      })),
    );
}

function listPopularKeys(
  { table, workload: { sort } }: PlanInput,
  counts: RequestCounts,
  spaces: readonly KeyShares[],
  isGsiQueried: boolean,
): readonly PopularKey[] {
  // A scan reads all partitions alike, and it outweighs other reads.
  const readShare = counts.scan > 0 && !isGsiQueried ? 0 : 1;
  // An LSI keeps an item collection in one partition, and ascending sort keys keep its writes there.
  const isDivisible =
    sort !== undefined &&
    (sort.kind === "drawn" || sort.kind === "random") &&
    table.indexes.every(({ kind }) => kind === "global");
  const items = sort && (sort.kind === "drawn" ? sort.of : unboundedCount);
  const parts = isDivisible ? items! : 1;
  return spaces
    .flatMap(({ popular }) => popular)
    .map(({ name, share }) => ({ name, read: share * readShare, write: share, parts, items }))
    .sort((left, right) => right.write - left.write);
}
