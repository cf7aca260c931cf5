/** Applies records once the disk has them, and notifies the nodes that wait for them. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { watchBatches } from "./batches.ts";
import { takeAcknowledgeable } from "./commit-log.ts";
import { notifyDrivers } from "./driver/driver-events.ts";
import { onStreamed } from "./membership.ts";
import type { CassandraEffects, CassandraRecord, WriteAck } from "./messages.ts";
import { createAcceptResponse, createPrepareResponse } from "./paxos/acceptor.ts";
import { onAccept, onPaxosWritten, onPromise } from "./paxos/proposer.ts";
import { computeRowBytes } from "./rows.ts";
import type { NodeState } from "./state.ts";
import { applyRecord } from "./storage.ts";
import { onHintKept, onWritten } from "./write-path.ts";

export function onPersisted(
  state: NodeState,
  record: CassandraRecord,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { ring } = state;
  applyRecord(state, record);
  if (state.phase === "drained") return;
  if (state.ring !== ring) notifyDrivers(state, { kind: "ring", ring: state.ring }, effects);
  for (const each of takeAcknowledgeable(state, record)) respond(state, each, at, effects);
}

/**
 * A "kept" record is a stored hint, and a "logged" record is a batch log entry. `tell` names the
 * node that waits.
 */
function respond(
  state: NodeState,
  record: CassandraRecord,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (record.kind === "kept" && record.call !== undefined) {
    return onHintKept(state, record.call, effects);
  }
  if (record.kind === "rows" && record.stream !== undefined) {
    const { from, stream } = record;
    // A node that requested the rows waits for its own flush. A node that pushed them waits for the
    // receiver's acknowledgment.
    if (stream.isTaken) return onStreamed(state, from, stream.number, effects);
    return effects.send(from, { kind: "streamed", stream: stream.number });
  }
  if (record.kind === "logged") {
    watchBatches(state, at, effects);
    return effects.send(record.from, { kind: "batch-logged", call: record.call });
  }
  if (record.kind === "promised") {
    const promise = createPrepareResponse(state, record, at);
    const { to } = record.tell;
    if (to === state.self) return onPromise(state, to, promise, at, effects);
    // A promise without a row counts as 32 bytes on the network.
    return effects.send(to, promise, promise.row === undefined ? 32 : computeRowBytes(promise.row));
  }
  if (record.kind === "accepted") {
    const { to } = record.tell;
    if (to === state.self) return onAccept(state, to, createAcceptResponse(record), at, effects);
    return effects.send(to, createAcceptResponse(record));
  }
  if (record.kind !== "row" || record.tell === undefined) return;
  const { key, row, tell: ackTarget } = record;
  const { to, call, id } = ackTarget;
  if (call === undefined) return effects.send(to, { kind: "hinted", key, row, id: id! });
  if (to !== state.self) return effects.send(to, { kind: "written", call });
  onWriteAck(state, to, { kind: "written", call }, at, effects);
}

export function onWriteAck(
  state: NodeState,
  from: Address,
  written: WriteAck,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (state.paxos.has(written.call)) onPaxosWritten(state, from, written.call, at, effects);
  else onWritten(state, from, written, at, effects);
}
