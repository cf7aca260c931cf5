/**
 * Hinted handoff. A coordinator stores the writes that a node misses during the hint window and
 * delivers them when the node returns. Hints keep their original timestamps, so late delivery is
 * harmless.
 *
 * A hint has three stages. It stays in memory until the next flush, waits in a file, and is then
 * sent at a limited rate (`hint-dispatch.ts`). The simulated disk gets every hint at once, so
 * recovery drops those that no "hints-flushed" record covers.
 */

import type { Address } from "../../kernel/role.ts";
import { between, type LocalTime } from "../../kernel/time.ts";
import type { CassandraEffects, CassandraRecord, Hint } from "./messages.ts";
import { computeRowBytes, type Row, withTimestamp } from "./rows.ts";
import { type Handoff, hasCassandraBug, type NodeState } from "./state.ts";
import { storeRow } from "./storage.ts";

/** A full buffer is flushed early (HintsService.MIN_BUFFER_SIZE). */
const bufferSize = 32 << 20;

interface MissedWrite {
  readonly to: Address;
  readonly key: string;
  readonly row: Row;
  /** The call ID, if a hint is enough to acknowledge the write. */
  readonly call?: number | undefined;
}

/**
 * Stores a hint for a node that missed a write. Returns false if hints are disabled or the hint
 * window has passed.
 */
export function storeHint(
  state: NodeState,
  { to, key, row, call }: MissedWrite,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  if (!state.setup.config.hintedHandoff) return false;
  if (isPastWindow(state, to, at)) {
    effects.mark("hint-dropped");
    return false;
  }
  effects.mark("hint-kept");
  const bytes = key.length + computeRowBytes(row);
  const { handoff } = state;
  if (handoff.bufferedBytes + bytes > bufferSize) flushHints(state, effects);
  handoff.bufferedBytes += bytes;
  effects.persist({ kind: "kept", to, key, row, at, call, id: ++handoff.lastId }, bytes);
  return true;
}

export function flushHints({ handoff }: NodeState, effects: CassandraEffects): void {
  if (handoff.flushedId === handoff.lastId) return;
  effects.persist({ kind: "hints-flushed", after: handoff.flushedId });
  handoff.flushedId = handoff.lastId;
  handoff.bufferedBytes = 0;
}

/** IDs continue from the start time, so that they stay unique after the loss of a disk. */
export function createHandoff(records: readonly CassandraRecord[], started: number): Handoff {
  const closedIds = new Map<Address, number>();
  // A starting node treats all of its hint files as closed.
  for (const each of records) if (each.kind === "kept") closedIds.set(each.to, each.id);
  const lastId = Math.max(started, ...closedIds.values());
  return { lastId, flushedId: lastId, bufferedBytes: 0, closedIds, dispatches: new Map() };
}

export function dropUnflushedHints(
  records: readonly CassandraRecord[],
): readonly CassandraRecord[] {
  let flushedAfter = Number.POSITIVE_INFINITY;
  const isKept = (record: CassandraRecord): boolean => {
    if (record.kind === "hints-flushed") flushedAfter = record.after;
    return record.kind !== "kept" || record.id > flushedAfter;
  };
  return records.toReversed().filter(isKept).reverse();
}

function isPastWindow({ setup, peers, hints }: NodeState, to: Address, at: LocalTime): boolean {
  const { hintWindow, hintWindowPersistent } = setup.config;
  const since = peers.get(to)?.downSince;
  if (since !== undefined && between(since, at) > hintWindow) return true;
  if (!hintWindowPersistent) return false;
  // Hints are in insertion order, so the first is the oldest.
  const [oldest] = hints.get(to)?.values() ?? [];
  return oldest !== undefined && between(oldest.since, at) > hintWindow;
}

export function onHint(
  state: NodeState,
  from: Address,
  { id, key, row }: Hint,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  effects.mark("hint-delivered");
  const hintedRow = hasCassandraBug(state, "hint-stamped-anew") ? withTimestamp(row, at) : row;
  const isAlreadyStored = storeRow(state, key, hintedRow, effects, {
    to: from,
    call: undefined,
    id,
  });
  if (isAlreadyStored) effects.send(from, { kind: "hinted", key, row, id });
}
