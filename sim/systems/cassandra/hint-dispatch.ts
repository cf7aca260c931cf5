/**
 * Sends stored hints (HintsDispatchTrigger, HintsDispatcher). One delivery round closes the hint
 * file of a live node, and the next one starts to send it, page by page. If a page is not
 * acknowledged in time, the rest waits for another round. Each target has its own timer.
 */

import type { Address } from "../../kernel/role.ts";
import { between, type Duration, seconds } from "../../kernel/time.ts";
import { deleteEntry } from "../../parts/collections/key-changes.ts";
import type { CassandraEffects, Hinted } from "./messages.ts";
import { computeRowBytes } from "./rows.ts";
import { hasCassandraBug, isDown, type NodeState, type StoredHint } from "./state.ts";

export const dispatchTimerPrefix = "hints to ";

/** HintsReader.PAGE_SIZE */
const pageSize = 512 << 10;
/** The approximate size of a hint's checksums, creation time, table ID and row header. */
const hintOverhead = 60;

const computeFileBytes = ({ key, row }: StoredHint): number =>
  hintOverhead + key.length + computeRowBytes(row);

export function runDeliveryRound(state: NodeState, effects: CassandraEffects): void {
  const { closedIds, dispatches, flushedId } = state.handoff;
  for (const to of state.hints.keys()) {
    if (isDown(state, to) || dispatches.has(to)) continue;
    const unsent = readPage(state, to, 0);
    closedIds.set(to, flushedId);
    if (unsent.length === 0) continue;
    dispatches.set(to, { unsent, unacknowledged: new Set(), lastSentId: 0, isWaiting: false });
    continueDispatch(state, to, effects);
  }
}

/** Returns the IDs of the next page in the closed files, in reverse order. */
function readPage({ hints, handoff }: NodeState, to: Address, afterId: number): number[] {
  const closedId = handoff.closedIds.get(to) ?? 0;
  const page: number[] = [];
  let bytes = 0;
  for (const [id, hint] of hints.get(to) ?? []) {
    if (id > closedId || bytes >= pageSize) break;
    if (id <= afterId) continue;
    page.push(id);
    bytes += computeFileBytes(hint);
  }
  return page.reverse();
}

/** Sends the next hint, or waits for the page's acknowledgments, or ends the dispatch. */
export function continueDispatch(state: NodeState, to: Address, effects: CassandraEffects): void {
  const { dispatches } = state.handoff;
  const dispatch = dispatches.get(to)!;
  const setTimer = (wait: Duration) => effects.setTimer(dispatchTimerPrefix + to, wait, wait);
  if (dispatch.isWaiting || isDown(state, to)) return void dispatches.delete(to);
  if (dispatch.unsent.length === 0) {
    dispatch.isWaiting = dispatch.unacknowledged.size > 0;
    if (dispatch.isWaiting) return setTimer(state.setup.config.writeTimeout);
    dispatch.unsent = readPage(state, to, dispatch.lastSentId);
  }
  const id = dispatch.unsent.pop();
  if (id === undefined) return void dispatches.delete(to);
  dispatch.lastSentId = id;
  const hint = sendHint(state, to, id, effects);
  if (hint) dispatch.unacknowledged.add(id);
  setTimer(Math.max(1, hint ? computeThrottleDelay(state, hint) : 0) as Duration);
}

/** The throttle limits what a target receives if all other nodes send to it (CASSANDRA-5272). */
function computeThrottleDelay({ ring, setup }: NodeState, hint: StoredHint): number {
  const rate = setup.config.hintedHandoffThrottle / Math.max(1, ring.split(" ").length - 1);
  return rate === 0 ? 0 : Math.ceil((computeFileBytes(hint) * seconds(1)) / rate);
}

/** Returns the hint, unless it has expired or a late acknowledgment has removed it. */
function sendHint(
  state: NodeState,
  to: Address,
  id: number,
  effects: CassandraEffects,
): StoredHint | undefined {
  const hints = state.hints.get(to);
  const hint = hints?.get(id);
  if (hints === undefined || hint === undefined) return undefined;
  const { key, row, since } = hint;
  const fields = { key, row, id };
  // After `gc_grace_seconds`, the tombstone of a later delete may have been purged.
  const isExpired = between(since, state.now) > state.setup.config.gcGrace;
  if (isExpired) effects.persist({ kind: "delivered", to, ...fields });
  else
    effects.send(
      to,
      { kind: "hint", ...fields, createdAt: state.now },
      key.length + computeRowBytes(row),
    );
  if (hasCassandraBug(state, "hint-forgotten-when-sent")) deleteEntry(hints, id);
  if (hints.size === 0) state.hints.delete(to);
  return isExpired ? undefined : hint;
}

export function onHinted(
  state: NodeState,
  to: Address,
  { id, key, row }: Hinted,
  _at: unknown,
  effects: CassandraEffects,
): void {
  effects.persist({ kind: "delivered", to, key, row, id }, key.length);
  const dispatch = state.handoff.dispatches.get(to);
  dispatch?.unacknowledged.delete(id);
  if (!dispatch?.isWaiting || dispatch.unacknowledged.size > 0) return;
  dispatch.isWaiting = false;
  effects.cancelTimer(dispatchTimerPrefix + to);
  continueDispatch(state, to, effects);
}
