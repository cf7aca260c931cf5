import type { Operation } from "../../../sim/client/history.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck } from "../../contracts/property.ts";
import { requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import { indexFreshness } from "../../history-analysis/staleness/freshness-by-value.ts";

/**
 * Rows that a query omits are not checked, because the history does not record each item's indexed
 * values.
 */
export const noStaleRowsInQueries = defineHistoryCheck({
  name: "no-stale-rows-in-queries",
  label: "no stale rows in queries",
  aspect: "staleness",
  violation: "stale rows in index queries",
  statement:
    "An index query never returns a version of an item that is older than a write acknowledged before the query began.",
  source: "Cassandra's manual, secondary indexes; CASSANDRA-8272",

  check({ operations }) {
    const classify = indexFreshness(operations);
    const queries = operations.filter(isIndexQuery);
    const returned = queries.flatMap(toRowReads);
    const stale = returned.filter((row) => classify(row) === "stale");
    const checked = returned.length;
    if (checked === 0)
      return { verdict: "unknown", checked, reason: "no index query returned a row" };
    const reason = `${stale.length} of ${counted(checked, "returned row")} missed a previously acknowledged write`;
    const [first] = stale;
    if (first === undefined)
      return requireObservedWrite(
        { verdict: "holds", checked, reason },
        operations,
        queries,
        "index query",
      );
    return {
      verdict: "broken",
      checked,
      reason: `${reason}; the first was ${first.key} in request r${first.request}`,
      at: first.completed ?? first.invoked,
      operations: stale.slice(0, 10).map(({ request }) => request),
    };
  },
});

const isIndexQuery = ({ kind, outcome, range }: Operation): boolean =>
  kind === "query" && outcome === "ok" && range?.index !== undefined;

/** Converts each row that a query returned into a single-item read. */
const toRowReads = (query: Operation): readonly Operation[] =>
  (query.page?.items ?? []).flatMap(({ of: baseKey, value }) => {
    if (baseKey === undefined) return [];
    const table = query.item?.table;
    const key = itemName(table === undefined ? { key: baseKey.key } : { key: baseKey.key, table });
    return [{ ...query, kind: "get", key, result: value } as const];
  });
