/** The keys of a table's indexes, and the attributes that items need for them on any database. */

import type { AttributeChoice, RelativeTimeRange } from "../../sim/client/workload/attributes.ts";
import { type KeyChoice, prefixed, uniformKeys } from "../../sim/client/workload/keys.ts";
import type { IndexQueries } from "../../sim/client/workload/page-choice.ts";
import { isGeneratedSortKey } from "../../sim/client/workload/sort-keys.ts";
import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import type { DeployedIndex, DescribedTable } from "./described-table.ts";

/** `tableKeys` is present if the index has one of the table's key attributes as a key. */
export function describeIndexKeys(
  { kind, partitionKey, sortKey }: DeployedIndex,
  table: DescribedTable,
) {
  const ownKey = kind === "local" ? undefined : partitionKey;
  const usesTableKey = listKeyAttributes(ownKey, sortKey).some(
    (key) => key === table.partitionKey || key === table.sortKey,
  );
  const tableKeys = {
    partition: table.partitionKey,
    ...(table.sortKey !== undefined && { sort: table.sortKey }),
  };
  return {
    ...(ownKey !== undefined && { key: toIndexKey(ownKey) }),
    ...(sortKey !== undefined && { sort: toIndexKey(sortKey) }),
    ...(usesTableKey && { tableKeys }),
  };
}

/** Describes how clients query each index of the table. */
export const listIndexQueries = (table: DescribedTable): readonly IndexQueries[] =>
  table.indexes.map((index) => {
    const { key, tableKeys } = describeIndexKeys(index, table);
    return {
      name: index.name,
      ...(key !== undefined && { by: key }),
      ...(tableKeys && { tableKeys }),
    };
  });

/** A multi-attribute key is written as "state+shard". */
export const listKeyAttributes = (...keys: (string | undefined)[]): readonly string[] =>
  keys.flatMap((key) => key?.split("+") ?? []);

function toIndexKey(key: string): string | readonly string[] {
  const names = listKeyAttributes(key);
  return names.length === 1 ? key : names;
}

const defaultCardinality = 10_000;

/** Creates an attribute for each index key that is not a table key, and one for the TTL. */
export function buildItemAttributes({
  name: seedTable,
  partitionKey: key,
  sortKey: sort,
  indexes,
  expiry,
}: DescribedTable): readonly AttributeChoice[] {
  const names = new Set(
    indexes.flatMap((index) => listKeyAttributes(index.partitionKey, index.sortKey)),
  );
  const indexKeys = [...names].filter((name) => name !== key && name !== sort && name !== expiry);
  const ttlIndexing = expiry && names.has(expiry) ? { onEveryItem: true } : { unindexed: true };
  return [
    ...indexKeys.map((name) => ({
      name,
      values: prefixed({ prefix: `${name}-`, keys: uniformKeys({ keys: defaultCardinality }) }),
      stays: true,
      seedTable,
      onEveryItem: true,
    })),
    ...(expiry === undefined ? [] : [{ name: expiry, values: aDayFromNow, ...ttlIndexing }]),
  ];
}

/**
 * Lists the index keys that puts overwrite with the same value only because that is the default of
 * `buildItemAttributes`. A change of such a key would cost two index writes instead of one.
 */
export function listAssumedConstantKeys({ attributes = [], mix, keys, sort }: DrawnWorkload) {
  const hasPuts = mix.put > 0 || Boolean(mix.conditionalPut);
  if (!hasPuts || isGeneratedSortKey(sort) || createsKeys(keys)) return [];
  return attributes
    .filter(({ stays, onEveryItem }) => stays && onEveryItem)
    .map(({ name }) => name);
}

const createsKeys = (keys: KeyChoice): boolean =>
  keys.kind === "prefixed" || keys.kind === "sharded"
    ? createsKeys(keys.keys)
    : keys.kind === "latest";

export const formatIndexKeys = (names: readonly string[]): string =>
  `the index key${names.length === 1 ? "" : "s"} ${joinWithAnd(names.map((name) => `"${name}"`))}`;

/** A TTL value of 86,400 seconds from now. `below` is the range's exclusive upper bound. */
const aDayFromNow: RelativeTimeRange = { kind: "instants", from: 86_400, below: 86_401 };
