/** The expected results of statements that cover several rows. */

import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type {
  Done,
  PageRequest,
  TransactWrite,
  Write,
} from "../../../sim/parts/requests/operation.ts";
import type { WalRecord } from "../../../sim/systems/relational/log.ts";
import type { SqlRequest } from "../../../sim/systems/relational/messages.ts";
import type { Job, ServerState } from "../../../sim/systems/relational/state.ts";
import { comparePage } from "../../history-analysis/rules/expected-page.ts";
import { compareChanges, type ItemContent } from "../../history-analysis/rules/expected-write.ts";
import { getViewName, PageView } from "../../history-analysis/rules/page-view.ts";
import type { ReferenceRows } from "./reference-rows.ts";

/**
 * Returns a description of how a query's or scan's page differs from the rows visible at
 * `snapshot`, or undefined if it is correct.
 */
export function checkPage(
  rows: ReferenceRows,
  request: PageRequest,
  { page }: Done,
  snapshot: number,
  { setup }: Readonly<ServerState>,
): string | undefined {
  const index =
    request.kind === "query"
      ? setup.indexes.find(({ name, table }) => name === request.index && table === request.table)
      : undefined;
  const view = rows.getView(
    getViewName(request),
    snapshot,
    () =>
      new PageView(request, index?.key, index ? itemName : ({ key, sort }) => itemKey(key, sort)),
  );
  return comparePage(page!, request, view, { maxItems: 100 });
}

/** A scheduled job may change only rows that match its condition when it commits. */
export function checkJobCommit(
  rows: ReferenceRows,
  job: Job,
  record: WalRecord,
): string | undefined {
  const expected = new Map<string, ItemContent>();
  for (const { key } of record.changes) {
    const { value, attributes } = rows.read(key).change ?? {};
    if (value === undefined || value !== (job.equals ?? value)) continue;
    expected.set(key, {
      value: job.adds === undefined ? undefined : Number(value) + job.adds,
      attributes,
    });
  }
  return compareChanges(record.changes, expected);
}

export function listActions(
  request: SqlRequest,
): readonly (Write | TransactWrite["actions"][number])[] {
  if (request.kind === "transact-write") return request.actions;
  return request.kind === "put" || request.kind === "update" || request.kind === "delete"
    ? [request]
    : [];
}
