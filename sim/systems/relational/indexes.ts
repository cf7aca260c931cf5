/**
 * Secondary indexes as in InnoDB: an entry holds an attribute's value and the row's primary key.
 * Entries change in the same commit as their rows. A query finds the entry and then looks up the
 * row.
 */

import { deleteEntry, reportChange } from "../../parts/collections/key-changes.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import { resumeRange, takePage } from "../../parts/items/page-range.ts";
import { sumItemBytes } from "../../parts/items/payload-bytes.ts";
import type { SecondaryIndex } from "../../parts/items/secondary-index.ts";
import type { PageItem, Query, Response } from "../../parts/requests/operation.ts";
import type { ServerEffects } from "./messages.ts";
import type { Change, Row, Rows } from "./rows.ts";

export type IndexSpec = SecondaryIndex;

export interface Index {
  readonly spec: IndexSpec;
  /** Row names by attribute value. */
  readonly entries: Map<string, Set<string>>;
}

export const createIndexes = (specs: readonly IndexSpec[]): readonly Index[] =>
  specs.map((spec) => ({ spec, entries: new Map() }));

/** Returns the row's key in this index, or undefined if the row is not indexed. */
function getIndexValue(
  { key, table }: IndexSpec,
  row: Change | Row | undefined,
): string | undefined {
  if (row?.value === undefined || row.of?.table !== table) return undefined;
  const attributeValue = row.attributes?.[key];
  return attributeValue === undefined ? undefined : String(attributeValue);
}

/** Updates the indexes for a change. Must be called before the change is applied to `rows`. */
export function updateIndexEntries(indexes: readonly Index[], rows: Rows, change: Change): void {
  for (const { spec, entries } of indexes) {
    const before = getIndexValue(spec, rows.get(change.key));
    const after = getIndexValue(spec, change);
    if (before === after) continue;
    if (before !== undefined) removeEntry(entries, before, change.key);
    if (after === undefined) continue;
    const names = entries.get(after);
    if (names === undefined) entries.set(after, new Set([change.key]));
    else reportChange(names.add(change.key), change.key);
  }
}

function removeEntry(entries: Index["entries"], value: string, name: string): void {
  const names = entries.get(value);
  if (names !== undefined) deleteEntry(names, name);
  if (names?.size === 0) entries.delete(value);
}

/**
 * Returns a page of the rows that have the queried index value, in primary key order, which is
 * their order in the index. The query's sort key condition must be "all".
 */
export function queryIndex(
  { indexes, rows }: { readonly indexes: readonly Index[]; readonly rows: Rows },
  query: Query,
  maxItems: number,
  effects: ServerEffects,
): Response {
  const { request, key, wanted: sortCondition } = query;
  const index = indexes.find(({ spec }) => spec.name === query.index && spec.table === query.table);
  if (index === undefined || sortCondition.kind !== "all") {
    return { kind: "rejected", request, reason: "unsupported" };
  }
  effects.mark("index-searched");
  const names = getIndex(index.entries.get(key) ?? new Set<string>(), "name", (_, name: string) => [
    name,
  ]);
  const { taken, resumesAfter } = takePage(names.scan(resumeRange(query, {})), query, maxItems);
  const items = taken.map(({ key: name }): PageItem => {
    effects.mark("row-looked-up");
    const { value, bytes, position: version, of: rowKey = { key: name } } = rows.get(name)!;
    return {
      key,
      sort: undefined,
      value: value!,
      bytes,
      of: { key: rowKey.key, sort: rowKey.sort },
      version,
    };
  });
  return {
    kind: "done",
    request,
    value: undefined,
    page: { items, last: resumesAfter?.key },
    payloadBytes: sumItemBytes(items),
  };
}
