/** Computes the mean capacity units of a generated workload's requests. */

import type { MixKind } from "../../../../sim/client/workload/mix.ts";
import type { DrawnWorkload } from "../../../../sim/client/workload/workload.ts";
import { exp } from "../../../../sim/kernel/random/exact-math.ts";
import {
  deleteUnits,
  readUnits,
  transactReadUnits,
  transactWriteUnits,
  writeUnits,
} from "../../../../sim/parts/items/capacity-units.ts";
import { maxPageBytes } from "../../../../sim/systems/dynamodb/request-path/requests.ts";
import { addIndexWrites, describeValues, type IndexModel } from "../index-entries.ts";
import type { Population, Turnover } from "../population.ts";
import { sumBy } from "../timeline.ts";
import { computeCollisionChance, type KeyClass } from "./key-shares.ts";
import { estimateLockingRetries } from "./locking-retries.ts";
import { type Contention, type Costs, createCosts } from "./traffic.ts";

/** The requests that one arrival causes on average. Each item of a batch is a request. */
export interface RequestCounts {
  readonly get: number;
  /** The read of a read-modify-write. */
  readonly getForUpdate: number;
  readonly query: number;
  readonly scan: number;
  readonly transactGet: number;
  readonly put: number;
  readonly putIfAbsent: number;
  readonly update: number;
  readonly delete: number;
  readonly transactWrite: number;
  /** The writes of optimistic locking that fail their condition and are repeated. */
  readonly conflict: number;
  readonly read: number;
  readonly write: number;
}

export function countRequests(workload: DrawnWorkload): RequestCounts {
  const { mix, batch = 1, optimisticLocking, returnsOld } = workload;
  const unsupported = (["move", "transaction", "addToSet"] as const).find((kind) => mix[kind]);
  if (unsupported !== undefined) {
    throw new RangeError(`a plan does not support "${unsupported}" requests: use "quorate run"`);
  }
  if (workload.readBack)
    throw new RangeError('a plan does not count the reads of readBack, which "run --bill" prices');
  const total = sumBy(Object.values(mix), (weight) => weight);
  const share = (...kinds: MixKind[]): number => sumBy(kinds, (kind) => mix[kind] ?? 0) / total;
  const conflict = estimateLockingRetries(workload);
  const lockingReads = optimisticLocking
    ? share("conditionalPut", "conditionalUpdate") + (returnsOld ? 0 : conflict)
    : 0;
  const reads = {
    get: share("get") * batch,
    getForUpdate: share("increment", "conditionalIncrement") + lockingReads,
    query: share("query"),
    scan: share("scan"),
    transactGet: share("transactGet"),
  };
  const writes = {
    put: share("put") * batch + share("conditionalPut"),
    putIfAbsent: share("putIfAbsent"),
    update: share("update", "conditionalUpdate", "increment", "conditionalIncrement"),
    delete: share("delete") * batch,
    transactWrite: share("transactWrite"),
    conflict,
  };
  const sum = (counts: object): number => sumBy(Object.values(counts), (count) => count);
  return { ...reads, ...writes, read: sum(reads), write: sum(writes) };
}

export interface CostModel {
  readonly workload: DrawnWorkload;
  readonly counts: RequestCounts;
  readonly itemBytes: number;
  readonly indexes: readonly IndexModel[];
  /** The index that queries and scans read. */
  readonly queried: IndexModel | undefined;
  /** The distribution from which queries draw a partition key. */
  readonly queryKeys: readonly KeyClass[];
  /** The number of items under each of those keys if all exist. Absent if it varies by key. */
  readonly itemsPerKey: number | undefined;
  /** If the queried GSI's key is the table's sort key, the most items that one key can have. */
  readonly maxItemsPerKey: number | undefined;
  readonly contention: Contention;
  /** True if each insert has a new key. */
  readonly hasNewKeys: boolean;
  /** The bytes that a scan reads in addition to the workload's items. */
  readonly scannedBytes: number;
}

/** The items at some time. A hit rate is the probability that a request's item exists. */
export interface TableItems extends Population {
  /** The items that the table's initial size does not include. */
  readonly added: number;
  /** The inherited `hitRate` applies to writes. */
  readonly readHitRate: number;
  readonly initialReadHitRate: number;
}

export const getStrongShare = ({ reads }: Pick<DrawnWorkload, "reads">): number =>
  typeof reads === "object" ? reads.strong : Number(reads === "strong");

/** Returns the probability that an existing item meets the conditions of `--condition`. */
const computeConditionChance = ({ attributes = [], requires = [] }: DrawnWorkload): number =>
  attributes
    .filter(({ name }) => requires.includes(name))
    .reduce((chance, each) => chance * computeCollisionChance(describeValues(each).classes), 1);

export function computeTurnover(
  workload: DrawnWorkload,
  counts: RequestCounts,
  hasNewKeys: boolean,
): Turnover {
  if (counts.write === 0) return { creates: 0, deletes: 0 };
  const upserts = counts.put + counts.putIfAbsent + (hasNewKeys ? 0 : counts.update);
  // A write with `--condition` needs an existing item.
  const creates =
    (workload.requires === undefined ? upserts : 0) +
    counts.transactWrite * (workload.transactions?.items ?? 1);
  const deletes = counts.delete * computeConditionChance(workload);
  return { creates: creates / counts.write, deletes: deletes / counts.write };
}

export function computeCosts(model: CostModel, population: TableItems): Costs {
  const costs = createCosts(model.indexes.length);
  costs.expiries = population.expiries;
  if (model.counts.read > 0) addReadCosts(costs, model, population);
  if (model.counts.write > 0) addWriteCosts(costs, model, population);
  return costs;
}

function addWriteCosts(costs: Costs, model: CostModel, { hitRate }: Population): void {
  const { workload, counts, itemBytes: bytes, indexes, hasNewKeys } = model;
  const conditionChance = computeConditionChance(workload);
  const mayCreate = workload.requires === undefined ? 1 : 0;
  const addChange = (count: number, { before, after }: { before?: number; after?: number }) => {
    const favorsPopularItems = before !== undefined || counts.delete > 0;
    addIndexWrites(costs, indexes, count / counts.write, before, after, favorsPopularItems);
    costs.replicated += (count / counts.write) * writeUnits(before ?? 0, after ?? 0);
  };
  const [insert, overwrite] = [{ after: bytes }, { before: bytes, after: bytes }];
  const overwriteChance = hasNewKeys ? 0 : hitRate;
  const transactItems = counts.transactWrite * (workload.transactions?.items ?? 1);
  addChange(conditionChance * (counts.put * overwriteChance + counts.update * hitRate), overwrite);
  addChange(mayCreate * (counts.put + counts.putIfAbsent) * (1 - overwriteChance), insert);
  addChange(mayCreate * counts.update * (1 - hitRate), insert);
  addChange(conditionChance * counts.delete * hitRate, { before: bytes });
  addChange(transactItems * hitRate, overwrite);
  addChange(transactItems * (1 - hitRate), insert);
  // A write whose condition fails costs as much as one that succeeds, except on a missing item.
  const [existingItemUnits, missingItemUnits] = [writeUnits(bytes, bytes), deleteUnits(0)];
  const nonTransactionUnits =
    (counts.put + counts.putIfAbsent + counts.conflict) * existingItemUnits +
    counts.update *
      (mayCreate
        ? existingItemUnits
        : hitRate * existingItemUnits + (1 - hitRate) * missingItemUnits) +
    counts.delete * (hitRate * deleteUnits(bytes) + (1 - hitRate) * missingItemUnits);
  costs.transactWrite = (transactItems * transactWriteUnits(bytes, bytes)) / counts.write;
  costs.write = nonTransactionUnits / counts.write + costs.transactWrite;
  if (counts.transactWrite === 0) return;
  costs.writeTransactions = {
    requestShare: counts.transactWrite / counts.write,
    unitShare: costs.transactWrite / costs.write,
    items: transactItems / counts.transactWrite,
    contention: model.contention,
  };
}

function addReadCosts(costs: Costs, model: CostModel, population: TableItems): void {
  const { workload, counts, itemBytes, queried } = model;
  const { readHitRate } = population;
  const meanItemUnits = (units: (bytes: number) => number): number =>
    readHitRate * units(itemBytes) + (1 - readHitRate) * units(0);
  const strongGet = meanItemUnits((bytes) => readUnits(bytes, "strong"));
  const isGsi = queried?.index.kind === "global";
  const strongShare = getStrongShare(workload);
  const consistencyFactor = getConsistencyFactor(isGsi ? 0 : strongShare);
  const units = {
    query: counts.query === 0 ? 0 : consistencyFactor * computeQueryUnits(model, population),
    scan: consistencyFactor * computeScanUnits(model, population),
  };
  const rangeUnits = counts.query * units.query + counts.scan * units.scan;
  const transactUnits =
    counts.transactGet * (workload.transactions?.items ?? 1) * meanItemUnits(transactReadUnits);
  const getUnits =
    (counts.get + counts.getForUpdate) * getConsistencyFactor(strongShare) * strongGet;
  const gsiRequests = isGsi ? counts.query + counts.scan : 0;
  const tableRequests = counts.read - gsiRequests;
  if (gsiRequests > 0) costs.gsiRead = rangeUnits / gsiRequests;
  const kind = counts.scan > 0 ? "scan" : "query";
  if (counts[kind] > 0) {
    costs.largeRead = {
      kind,
      isOnGsi: isGsi,
      share: counts[kind] / (isGsi ? gsiRequests : tableRequests),
      units: units[kind],
      pageUnits: Math.min(units[kind], consistencyFactor * readUnits(maxPageBytes, "strong")),
    };
  }
  if (tableRequests < 1e-12) return;
  costs.transactRead = transactUnits / tableRequests;
  costs.lsiRead = queried === undefined || isGsi ? 0 : rangeUnits / tableRequests;
  costs.read = (getUnits + transactUnits + (isGsi ? 0 : rangeUnits)) / tableRequests;
  if (counts.transactGet === 0) return;
  costs.readTransactions = {
    requestShare: counts.transactGet / tableRequests,
    unitShare: costs.transactRead / costs.read,
    items: workload.transactions?.items ?? 1,
    contention: model.contention,
  };
}

const getConsistencyFactor = (strongShare: number): number =>
  strongShare * readUnits(0, "strong") + (1 - strongShare) * readUnits(0, "eventual");

/** Returns the units of a strongly consistent query, which reads one partition key up to its limit. */
function computeQueryUnits(model: CostModel, population: TableItems): number {
  const { items, readHitRate: hitRate, initialReadHitRate } = population;
  const { queried, itemBytes, queryKeys, itemsPerKey } = model;
  const bytes = queried?.entryBytes(itemBytes) ?? itemBytes;
  const coverage = queried?.coverage ?? 1;
  const { limit, follow: readsAllPages = true } = model.workload.queries ?? {};
  // The item that fills a page is still part of it.
  const maxItems = readsAllPages
    ? Number.POSITIVE_INFINITY
    : Math.min(limit ?? maxPageBytes, Math.ceil(maxPageBytes / bytes));
  const meanUnits = (items: number, chance: number): number =>
    computeMeanUnits(items, chance, bytes, maxItems);
  if (itemsPerKey !== undefined) {
    // Preloaded item collections are complete. Writes fill and empty the others item by item.
    const completeShare = model.counts.delete > 0 ? 0 : Math.min(hitRate, initialReadHitRate);
    const fillRate = completeShare === 1 ? 0 : (hitRate - completeShare) / (1 - completeShare);
    return (
      completeShare * meanUnits(itemsPerKey, coverage) +
      (1 - completeShare) * meanUnits(itemsPerKey, coverage * fillRate)
    );
  }
  const candidates = Math.min(items, model.maxItemsPerKey ?? items);
  return sumBy(queryKeys, ({ count, share }) => {
    const chance = candidates === 0 ? 0 : (share * coverage * items) / candidates;
    return count * share * meanUnits(candidates, chance > 1 - 1e-9 ? Math.max(1, chance) : chance);
  });
}

/** Above this many items, their distribution is approximated instead of summed. */
const maxExactItems = 200;
/** Evenly spaced points between -1 and 1. */
const evenOffsets = Array.from({ length: 32 }, (_, index) => (index + 0.5) / 16 - 1);

/** Returns the mean units to read up to `maxItems` of the items, which each match with probability `chance`. */
function computeMeanUnits(items: number, chance: number, bytes: number, maxItems: number): number {
  const mean = items * chance;
  const unitsOf = (count: number): number => readUnits(Math.min(count, maxItems) * bytes, "strong");
  if (chance >= 1 || (mean > maxExactItems && mean >= maxItems)) return unitsOf(mean);
  if (mean <= maxExactItems) return sumOverMatchCounts(items, chance, unitsOf);
  // A uniform distribution with this half-width has the variance of the binomial one.
  const halfWidth = Math.sqrt(3 * mean * (1 - chance));
  // If the size varies by several units, rounding up adds half a unit to the unrounded mean.
  if (unitsOf(halfWidth) > 2) return readUnits(mean * bytes * 1_000, "strong") / 1_000 + 0.5;
  return sumBy(evenOffsets, (offset) => unitsOf(mean + offset * halfWidth)) / evenOffsets.length;
}

/** Returns the mean of `unitsOf` for a binomial number of matches, or Poisson among many items. */
function sumOverMatchCounts(items: number, chance: number, unitsOf: (count: number) => number) {
  const mean = items * chance;
  const trials = Math.round(items);
  const isBinomial = trials <= maxExactItems;
  let probability = isBinomial ? 1 : exp(-mean);
  for (let trial = 0; isBinomial && trial < trials; trial += 1) probability *= 1 - chance;
  let units = 0;
  for (let count = 0; count <= 2 * mean + 20; count += 1) {
    units += probability * unitsOf(count);
    probability *= (isBinomial ? ((trials - count) * chance) / (1 - chance) : mean) / (count + 1);
  }
  return units;
}

function computeScanUnits(
  { queried, itemBytes, scannedBytes, workload }: CostModel,
  { added }: TableItems,
) {
  const bytes = (queried?.coverage ?? 1) * (queried?.entryBytes(itemBytes) ?? itemBytes);
  return Math.max(
    readUnits(Math.max(0, added * bytes + scannedBytes), "strong"),
    workload.scans?.segments ?? 1,
  );
}
