/** The items of a generated workload: which exist at the start, and which its requests find. */

import { countInitialItems } from "../../../sim/client/request-log/initial-table-state.ts";
import { isGeneratedSortKey } from "../../../sim/client/workload/sort-keys.ts";
import type { PlanInput } from "./input.ts";
import { computeKeyShares, divideClasses, type KeyShares } from "./key-shares.ts";
import {
  computeItemLifetime,
  computePopulation,
  type ItemClass,
  type KeyOrder,
  type Population,
  preload,
} from "./population.ts";
import { computeTurnover, type RequestCounts, type TableItems } from "./request-costs.ts";
import { sumBy } from "./timeline.ts";

export interface KeySpaces {
  /** The keys of values, and the separate keys of counters. */
  readonly spaces: readonly KeyShares[];
  readonly transactionKeys: KeyShares | undefined;
}

export interface WorkloadItems {
  /** True if each insert has a new key. */
  readonly isGenerated: boolean;
  /** Returns the items after this many write requests and seconds. */
  readonly planned: (writes: number, seconds?: number) => TableItems;
  /** The same for the event simulation, which has only the items that it preloads and writes. */
  readonly simulated: (writes: number, seconds?: number) => TableItems;
  /** Returns the number of items that are stored in addition to the table's initial size. */
  readonly countAdded: (writes: number, seconds: number) => number;
  /** Returns the number of items under the partition key with the most writes. */
  readonly countLargestCollection: (writes: number, seconds: number) => number;
}

export const countSortKeys = (sort: PlanInput["workload"]["sort"]) =>
  sort?.kind === "drawn" ? sort.of : 1;

export function describeWorkloadItems(
  input: PlanInput,
  counts: RequestCounts,
  { spaces, transactionKeys }: KeySpaces,
  itemBytes: number,
): WorkloadItems {
  const { table, workload, overrides } = input;
  const { sort } = workload;
  const hasNewSortKeys = isGeneratedSortKey(sort);
  const isGenerated = hasNewSortKeys || spaces[0]!.isGenerated;
  const sortKeyCount = countSortKeys(sort);
  const turnover = computeTurnover(workload, counts, isGenerated);
  const isOneSequence =
    transactionKeys === undefined && spaces.length === 1 && turnover.creates + turnover.deletes > 0;
  const keys = workload.keys.kind === "sharded" ? workload.keys.keys : workload.keys;
  const writeShare = Math.min(1, counts.write / (workload.batch ?? 1));
  const order: KeyOrder = isGenerated
    ? { kind: "generated" }
    : keys.kind === "sequential" && isOneSequence
      ? { kind: "sequential", keys: keys.keys, writeShare }
      : { kind: "random" };
  const lifetime = computeItemLifetime(input);
  const listItems = (items: number): readonly ItemClass[] =>
    hasNewSortKeys
      ? [{ count: items, share: 0, present: 1 }]
      : [
          ...spaces.flatMap(({ classes }) => preload(divideClasses(classes, sortKeyCount), items)),
          ...preload(divideClasses(transactionKeys?.classes ?? [], sortKeyCount), 0),
        ];
  // With generated sort keys and no puts, updates go to the one item that the client's first update
  // created, so they always find it. Without updates, transactions never find an item.
  const hasOnlyUpserts = hasNewSortKeys && counts.put + counts.putIfAbsent === 0;
  const createPopulation = (items: number, rules = { order, turnover, lifetime }) => {
    const classes = listItems(items);
    return (writes: number, seconds: number): Population => {
      const population = computePopulation(classes, rules, writes, seconds);
      return hasOnlyUpserts ? { ...population, hitRate: Number(counts.update > 0) } : population;
    };
  };
  const preloaded = createPopulation(countInitialItems(workload));
  const withStoredItems = createPopulation(countStoredItems(input, itemBytes));
  const itemsInStoredBytes = withStoredItems(0, 0).items - preloaded(0, 0).items;
  const [actual, simulated] = [
    toTableItems(withStoredItems, itemsInStoredBytes),
    toTableItems(preloaded, 0),
  ];
  const unlimited = Number.POSITIVE_INFINITY;
  // Unless `--items` says otherwise, clients read only items that exist. So do clients that
  // update or delete items but never insert one.
  const withAllItems = toTableItems(
    createPopulation(unlimited, { order, turnover, lifetime: unlimited }),
    0,
  );
  const planned = (writes: number, seconds = 0): TableItems => {
    if (overrides.items !== undefined || hasNewSortKeys) return actual(writes, seconds);
    const allItems = withAllItems(writes, seconds);
    if (turnover.creates === 0 && !table.bytes) return allItems;
    const { readHitRate, initialReadHitRate } = allItems;
    const readsFindItems = { ...actual(writes, seconds), readHitRate, initialReadHitRate };
    return turnover.creates === 0
      ? { ...readsFindItems, hitRate: allItems.hitRate }
      : readsFindItems;
  };
  const countAdded = (writes: number, seconds: number): number => actual(writes, seconds).added;
  const countLargestCollection = (writes: number, seconds: number): number => {
    const [busiest] = spaces
      .flatMap(({ classes }) => classes)
      .sort((one, other) => other.share - one.share);
    if (busiest === undefined || spaces[0]!.isGenerated) return 1;
    const { share } = busiest;
    const rules = { order, turnover, lifetime };
    if (hasNewSortKeys) {
      const total = sumBy(spaces, ({ classes }) =>
        sumBy(classes, (each) => each.count * each.share),
      );
      return (computePopulation([], rules, writes, seconds).items * share) / total;
    }
    const classes = preload(
      divideClasses([{ count: 1, share }], sortKeyCount),
      countStoredItems(input, itemBytes),
    );
    // The sort keys of one partition key are drawn at random, whatever the order of the keys is.
    return computePopulation(classes, { ...rules, order: { kind: "random" } }, writes, seconds)
      .items;
  };
  return { isGenerated, planned, simulated, countAdded, countLargestCollection };
}

/**
 * The table's initial size includes the workload's items as far as they fit. With TTL it does not,
 * because the assumed lifetime would then remove data that is known to be there.
 */
const countStoredItems = ({ table, workload }: PlanInput, itemBytes: number): number =>
  countInitialItems(workload, table.expiry ? 0 : Math.floor((table.bytes ?? 0) / itemBytes));

/** Returns the number of items that the workload's keys name, and how many exist at the start. */
export function countKeysWithItems(input: PlanInput, itemBytes: number) {
  const { keys, sort } = input.workload;
  const sortKeyCount = countSortKeys(sort);
  const total = sortKeyCount * sumBy(computeKeyShares(keys).classes, ({ count }) => count);
  return { total, existing: Math.min(total, countStoredItems(input, itemBytes)) };
}

function toTableItems(
  population: (writes: number, seconds: number) => Population,
  itemsInStoredBytes: number,
) {
  const initialReadHitRate = population(0, 0).hitRate;
  return (writes: number, seconds = 0): TableItems => {
    const { items, hitRate, expiries } = population(writes, seconds);
    const added = items - itemsInStoredBytes;
    return { items, hitRate, expiries, added, readHitRate: hitRate, initialReadHitRate };
  };
}
