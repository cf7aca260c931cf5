/** Decides when a client starts its final reads, and which items they read. */

import type { LocalTime } from "../kernel/time.ts";
import { type ItemKey, itemName } from "../parts/requests/item-key.ts";
import type { AnyCall } from "./call.ts";
import { listCallItems } from "./call-items.ts";
import type { ClientSetup, ClientState, LogicalRequest } from "./client-state.ts";

/** True while requests of the workload may be retried. */
export const mayRetryAt = ({ workload, auditAt, drainEnds }: ClientSetup, at: LocalTime): boolean =>
  workload.retries && at < (drainEnds ?? auditAt);

/** True if a failed final read may have been sent before the system had to serve it. */
export const isEarlyFinalRead = (
  { recoveredAt, settings }: ClientSetup,
  { phase }: LogicalRequest,
  at: LocalTime,
): boolean => phase === "audit" && recoveredAt !== undefined && at < recoveredAt + settings.timeout;

/** True if the client has a request that is in flight, queued or waiting for a retry. */
export const isBusy = ({ pending, waiting, queued, batches }: Readonly<ClientState>): boolean =>
  pending.size + waiting.size + (queued?.length ?? 0) + (batches?.size ?? 0) > 0;

const writeKinds: ReadonlySet<AnyCall["kind"]> = new Set([
  "put",
  "update",
  "delete",
  "transact-write",
]);

/** Remembers the items of a write, at most as many as the client has final reads. */
export function rememberWrittenItems(state: ClientState, call: AnyCall): void {
  const { readsBackWrites, auditKeys } = state.setup;
  if (readsBackWrites === undefined) return;
  if (!writeKinds.has(call.kind === "batch" ? call.calls[0]!.call.kind : call.kind)) return;
  state.written ??= new Map();
  const { written } = state;
  for (const item of listCallItems(call)) {
    written.delete(itemName(item));
    written.set(itemName(item), item);
    if (written.size > auditKeys.length) written.delete(written.keys().next().value!);
  }
}

/**
 * Returns the item of the next final read: a written item or an assigned key or, after those, an
 * item that the client created.
 */
export function getNextFinalReadItem(state: ClientState): ItemKey | undefined {
  const { audited: position, written } = state;
  const { auditKeys: assignedItems } = state.setup;
  const { created: createdItems } = state.keys;
  if (position >= assignedItems.length) return createdItems?.[position - assignedItems.length];
  if (written === undefined) return assignedItems[position];
  if (position < written.size) return [...written.values()][position];
  let next = written.size;
  return assignedItems.find((item) => !written.has(itemName(item)) && next++ === position);
}
