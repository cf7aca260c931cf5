/** The items of a generated workload: which exist at the start, and which its requests find. */

import { countInitialItems } from "../../../../sim/client/request-log/initial-table-state.ts";
import { isGeneratedSortKey } from "../../../../sim/client/workload/sort-keys.ts";
import type { PlanInput } from "../input.ts";
import {
  computeItemLifetime,
  computePopulation,
  type ItemClass,
  type KeyOrder,
  type PopulationRules,
  preload,
} from "../population.ts";
import { sumBy } from "../timeline.ts";
import { computeKeyShares, divideClasses, type KeyShares } from "./key-shares.ts";
import { computeTurnover, type RequestCounts, type TableItems } from "./request-costs.ts";

export interface KeySpaces {
  /** The key distributions. Items that hold counters have different keys than all other items. */
  readonly spaces: readonly KeyShares[];
  readonly transactionKeys: KeyShares | undefined;
}

/** Returns the table's items after this many write requests and seconds. */
type ItemModel = (writes: number, seconds?: number) => TableItems;

export interface WorkloadItems {
  /** True if each insert has a new key. */
  readonly hasNewKeys: boolean;
  readonly planned: ItemModel;
  /** The event simulation has only the items that it preloads and writes. */
  readonly simulated: ItemModel;
  /** Returns the number of items that are stored in addition to the table's initial size. */
  readonly countAdded: (writes: number, seconds: number) => number;
  /** Returns the number of items under the partition key with the most writes. */
  readonly countLargestCollection: (writes: number, seconds: number) => number;
}

export const countSortKeys = (sort: PlanInput["workload"]["sort"]) =>
  sort?.kind === "drawn" ? sort.of : 1;

export function modelWorkloadItems(
  input: PlanInput,
  counts: RequestCounts,
  { spaces, transactionKeys }: KeySpaces,
  itemBytes: number,
): WorkloadItems {
  const { table, workload, overrides } = input;
  const { sort } = workload;
  const hasNewSortKeys = isGeneratedSortKey(sort);
  const hasNewKeys = hasNewSortKeys || spaces[0]!.isGenerated;
  const sortKeyCount = countSortKeys(sort);
  const turnover = computeTurnover(workload, counts, hasNewKeys);
  // Keys count as sequential only if all requests share one key space, and create or delete items.
  const hasOneKeySpace = transactionKeys === undefined && spaces.length === 1;
  const keys = workload.keys.kind === "sharded" ? workload.keys.keys : workload.keys;
  const writeShare = Math.min(1, counts.write / (workload.batch ?? 1));
  const order: KeyOrder = hasNewKeys
    ? { kind: "generated" }
    : keys.kind === "sequential" && hasOneKeySpace && turnover.creates + turnover.deletes > 0
      ? { kind: "sequential", keys: keys.keys, writeShare }
      : { kind: "random" };
  const rules = { order, turnover, lifetime: computeItemLifetime(input) };
  const storedItems = countStoredItems(input, itemBytes);
  const fittingItems = countFittingItems(input, itemBytes);
  // With generated sort keys and no puts, updates go to the one item that the client's first update
  // created, so they always find it. Without updates, transactions never find an item.
  const hasOnlyUpserts = hasNewSortKeys && counts.put + counts.putIfAbsent === 0;
  const fixedHitRate = hasOnlyUpserts ? Number(counts.update > 0) : undefined;
  const startWith = (items: number, lifetime = rules.lifetime): ItemModel => {
    const classes = hasNewSortKeys
      ? [{ count: items, share: 0, present: 1 }]
      : [
          ...spaces.flatMap((space) => preload(divideClasses(space.classes, sortKeyCount), items)),
          ...preload(divideClasses(transactionKeys?.classes ?? [], sortKeyCount), 0),
        ];
    return createItemModel(classes, { ...rules, lifetime }, fixedHitRate, fittingItems);
  };
  // The three models start with the preloaded items, the stored items, and an item for every key.
  const simulated = startWith(countInitialItems(workload));
  const stored = startWith(storedItems);
  const full = startWith(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
  const planned: ItemModel = (writes, seconds) => {
    const actual = stored(writes, seconds);
    if (overrides.items !== undefined || hasNewSortKeys) return actual;
    // Without `--items`, every read finds its item. So does every write, if none inserts an item.
    const fullNow = full(writes, seconds);
    if (turnover.creates === 0 && !table.bytes) return fullNow;
    const { readHitRate, initialReadHitRate } = fullNow;
    const { hitRate } = turnover.creates === 0 ? fullNow : actual;
    return { ...actual, hitRate, readHitRate, initialReadHitRate };
  };
  const countAdded = (writes: number, seconds: number): number => stored(writes, seconds).added;
  const countLargestCollection = (writes: number, seconds: number): number => {
    const [busiest] = spaces
      .flatMap(({ classes }) => classes)
      .sort((one, other) => other.share - one.share);
    if (busiest === undefined || spaces[0]!.isGenerated) return 1;
    const { share } = busiest;
    if (hasNewSortKeys) {
      const total = sumBy(spaces, ({ classes }) =>
        sumBy(classes, (each) => each.count * each.share),
      );
      return (computePopulation([], rules, writes, seconds).items * share) / total;
    }
    const classes = preload(divideClasses([{ count: 1, share }], sortKeyCount), storedItems);
    // The sort keys of one partition key are drawn at random, whatever the order of the keys is.
    return computePopulation(classes, { ...rules, order: { kind: "random" } }, writes, seconds)
      .items;
  };
  return { hasNewKeys, planned, simulated, countAdded, countLargestCollection };
}

const countFittingItems = ({ table }: PlanInput, itemBytes: number): number =>
  Math.floor((table.bytes ?? 0) / itemBytes);

/**
 * Counts the workload's items that exist at the start. They fill the table's initial size, except
 * with TTL, where the model would then expire data that is known to exist.
 */
const countStoredItems = (input: PlanInput, itemBytes: number): number =>
  countInitialItems(input.workload, input.table.expiry ? 0 : countFittingItems(input, itemBytes));

/** Returns the number of items that the workload's keys name, and how many exist at the start. */
export function countKeysWithItems(input: PlanInput, itemBytes: number) {
  const { keys, sort } = input.workload;
  const sortKeyCount = countSortKeys(sort);
  const total = sortKeyCount * sumBy(computeKeyShares(keys).classes, ({ count }) => count);
  return { total, existing: Math.min(total, countStoredItems(input, itemBytes)) };
}

/** @param fittingItems the number of items that the table's initial size can include */
function createItemModel(
  classes: readonly ItemClass[],
  rules: PopulationRules,
  fixedHitRate: number | undefined,
  fittingItems: number,
): ItemModel {
  const initial = computePopulation(classes, rules, 0, 0);
  const initialReadHitRate = fixedHitRate ?? initial.hitRate;
  const itemsInInitialSize = Math.min(initial.items, fittingItems);
  return (writes, seconds = 0) => {
    const population = computePopulation(classes, rules, writes, seconds);
    const { items, expiries } = population;
    const hitRate = fixedHitRate ?? population.hitRate;
    const added = items - itemsInInitialSize;
    return { items, hitRate, expiries, added, readHitRate: hitRate, initialReadHitRate };
  };
}
