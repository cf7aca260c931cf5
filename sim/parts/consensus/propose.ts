/**
 * The write path. The leader writes a record to its own disk and its followers in parallel, and
 * commits it once it is durable on a quorum.
 */

import type { LocalTime } from "../../kernel/time.ts";
import { append } from "../replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { wakeHeartbeats } from "./lease.ts";
import { persistRecords, putRecord } from "./log.ts";
import { sendNewRecords } from "./log-sender.ts";
import { syncProgress } from "./membership.ts";
import type { GroupEffects } from "./messages.ts";
import type { MemberState } from "./state.ts";

/** On the leader, appends new records to the log and replicates them. */
export function propose<Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  for (const record of records) append(state.log, record);
  replicate(state, records, effects);
}

/**
 * Like `propose`, but for a record that changes the group itself. A membership change takes effect
 * immediately (`membership.ts`), so check `findMembershipChangeBlocker` first.
 */
export function proposeGroupChange<Record extends Entry>(
  state: MemberState<Record>,
  record: Record,
  at: LocalTime,
  effects: GroupEffects<Record>,
): void {
  putRecord(state, record);
  syncProgress(state, at);
  replicate(state, [record], effects);
}

function replicate<Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  wakeHeartbeats(state, effects);
  persistRecords(state, records, effects);
  for (const peer of state.peers) sendNewRecords(state, peer, records, effects);
}
