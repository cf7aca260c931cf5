import type { Operation } from "../../../sim/client/history.ts";
import { itemName } from "../../../sim/client/item-key.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { writesByItem } from "../../histories/possible-writes.ts";
import { singly } from "../../histories/singly.ts";
import type { HistoryProperty } from "../../property.ts";
import { freshnessOf } from "../../staleness/by-value.ts";

/** What a query leaves out is not judged: histories do not say which values an index has of each item. */
export const noStaleRowsInQueries: HistoryProperty = {
  kind: "history",
  name: "no-stale-rows-in-queries",
  statement:
    "No query by an index shows an item as it was before a write that was acknowledged before the query began.",
  source: "Cassandra's manual, secondary indexes; CASSANDRA-8272",

  judge({ operations }) {
    const writes = writesByItem(singly(operations));
    const shown = operations.filter(isByIndex).flatMap(rowsOf);
    const stale = shown.filter((row) => freshnessOf(row, writes.get(row.key) ?? []) === "stale");
    const checked = shown.length;
    if (checked === 0) return { verdict: "unknown", checked, reason: "no query found anything" };
    const reason = `${stale.length} of ${counted(checked, "row")} without what was acknowledged before`;
    const [first] = stale;
    if (first === undefined) return { verdict: "holds", checked, reason };
    return {
      verdict: "broken",
      checked,
      reason: `${reason}, first ${first.key} in r${first.request}`,
      at: first.completed ?? first.invoked,
      operations: stale.slice(0, 10).map(({ request }) => request),
    };
  },
};

const isByIndex = ({ kind, outcome, range }: Operation): boolean =>
  kind === "query" && outcome === "ok" && range?.index !== undefined;

/** Each as if it had been read by itself. */
const rowsOf = (query: Operation): readonly Operation[] =>
  (query.page?.items ?? []).flatMap(({ of, value }) => {
    if (of === undefined) return [];
    const table = query.item?.table;
    const key = itemName(table === undefined ? { key: of.key } : { key: of.key, table });
    return [{ ...query, kind: "get", key, result: value } as const];
  });
