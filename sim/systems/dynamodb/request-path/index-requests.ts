/** Directs a query or scan that names a GSI to the internal table that stores the index. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { isBackfilled, needsActivation } from "../index-propagation/activation.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import { indexTable, isGlobal, projectsAllAttributes, type TableSpec } from "../tables.ts";
import { respondToClient } from "./request-completion.ts";
import { isPageRequest } from "./requests.ts";
import {
  getRouterTables,
  type RouterEffects,
  type RouterSetup,
  type RouterState,
  withTables,
} from "./state.ts";

/** Returns the request to route, or undefined after it has rejected an invalid use of an index. */
export function resolveIndexOrReject(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  at: LocalTime,
  effects: RouterEffects,
): AnyRequest | undefined {
  const resolved = resolveIndexRequest(withTables(state), request, at);
  if (resolved !== undefined && !readsInactiveIndex(state, request)) return resolved;
  const reason = resolved === undefined ? "unsupported" : "index-not-active";
  const response = { kind: "rejected", request: request.request, reason } as const;
  respondToClient(state, client, request, response, effects);
  return undefined;
}

/** True for a query or scan of a GSI that has not been added yet or is still being backfilled. */
export function readsInactiveIndex(state: RouterState, request: AnyRequest): boolean {
  if (!isPageRequest(request) || request.index === undefined) return false;
  const table = getRouterTables(state)?.get(request.table ?? "");
  const index = findIndex(table, request.index);
  if (table === undefined || index === undefined || !needsActivation(table, index)) return false;
  return !isBackfilled(state.backfilled, indexTable(table.name, index.name));
}

const findIndex = (table: TableSpec | undefined, index: string) =>
  table?.indexes?.findLast(({ name, called: publicName = name }) => publicName === index);

/**
 * Rewrites a GSI request to target the index's table. Returns undefined if the index does not
 * exist, or if the request asks a GSI for a strongly consistent read or for unprojected attributes
 * (developer guide, GSI).
 */
export function resolveIndexRequest(
  { tables }: Pick<RouterSetup, "tables">,
  request: AnyRequest,
  at: LocalTime,
): AnyRequest | undefined {
  if (!isPageRequest(request) || request.index === undefined) return request;
  const { index, ...page } = request;
  const spec = findIndex(tables?.get(page.table ?? ""), index);
  if (spec === undefined) return undefined;
  if (!isGlobal(spec)) return request;
  const isIndexDeleted = spec.until !== undefined && at >= spec.until;
  const needsUnprojected = page.fetches === true && !projectsAllAttributes(spec);
  if (isIndexDeleted || needsUnprojected || page.consistency === "strong") return undefined;
  return { ...page, table: indexTable(page.table ?? "", spec.name) };
}
