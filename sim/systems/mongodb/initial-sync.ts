/**
 * Initial sync: a member that has lost its data, or is too far behind, copies all data from another
 * member. Until the copy is on disk, the member neither votes nor counts toward a majority. It may
 * have forgotten a vote, so it first learns the current term from every other member.
 */

import type { Address } from "../../kernel/role.ts";
import { recordsBetween } from "../../parts/replication/replicated-log.ts";
import { getEntryOpTime } from "./entry.ts";
import {
  computeEntryBytes,
  computeSnapshotBytes,
  createDataSnapshot,
  installDataSnapshot,
  writeMemberCheckpoint,
} from "./journal.ts";
import type { InitialSyncData, MongoEffects } from "./messages.ts";
import { addEntry, applyUpTo } from "./oplog.ts";
import { getWriteMajority } from "./oplog-writer.ts";
import { getOpTimeLsn } from "./optime.ts";
import { hasLostData, listOtherMembers, type MemberState } from "./state.ts";

export function beginInitialSync(state: MemberState, effects: MongoEffects): void {
  state.role = "initial-sync";
  state.source = undefined;
  // Abandon any election and drop the members that tail this member's oplog.
  state.candidacy = undefined;
  state.tailers.clear();
  effects.mark("initial-sync");
  requestInitialSyncCopy(state, effects);
}

/** Runs with each round of heartbeats until a copy arrives. */
export function requestInitialSyncCopy(state: MemberState, effects: MongoEffects): void {
  const { peers, role, spec, isCopied } = state;
  if (role !== "initial-sync" || isCopied) return;
  if (!listOtherMembers(state).every(({ address }) => peers.has(address))) return;
  const source = spec.isArbiter ? state.self : chooseCopySource(state);
  if (source === state.self) storeCopy(state, effects);
  else if (source !== undefined) effects.send(source, { kind: "ask-copy" });
}

/**
 * Chooses the primary if there is one, and otherwise the member with the newest oplog. The syncing
 * member cannot wait for a primary, because an election may need its vote. The newest oplog has
 * every committed write unless a majority has lost its data, in which case no source is chosen.
 */
function chooseCopySource(state: MemberState): Address | undefined {
  const { peers, primary, self, setup, term } = state;
  const status = primary === undefined ? undefined : peers.get(primary);
  if (status?.isPrimary && status.term === term) return primary;
  let [source, newest, membersWithLostData] = [self, state.last, hasLostData(state) ? 1 : 0];
  for (const [address, peer] of peers) {
    if (peer.hasLostData) membersWithLostData += 1;
    if (peer.last > newest) [source, newest] = [address, peer.last];
  }
  return membersWithLostData < getWriteMajority(setup) ? source : undefined;
}

/**
 * Sends a snapshot and the oplog entries after it, including uncommitted entries. The syncing
 * member may have acknowledged those entries before it lost its disk, and a majority commit may
 * depend on that acknowledgment.
 */
export function onCopyRequest(state: MemberState, from: Address, effects: MongoEffects): void {
  const { term, log } = state;
  if (hasLostData(state)) return;
  const data = createDataSnapshot(state);
  const entries = recordsBetween(log, getOpTimeLsn(data.at) + 1, log.last);
  effects.send(
    from,
    { kind: "copy", term, data, entries },
    computeSnapshotBytes(data) + computeEntryBytes(entries),
  );
}

export function onCopy(
  state: MemberState,
  { term, data, entries = [] }: InitialSyncData,
  effects: MongoEffects,
): void {
  if (state.role !== "initial-sync" || state.isCopied || term !== state.term) return;
  // A delayed copy must not replace newer data.
  if ((entries.length === 0 ? data.at : getEntryOpTime(entries.at(-1)!)) < state.last) return;
  installDataSnapshot(state, data);
  for (const entry of entries) addEntry(state, entry);
  applyUpTo(state, state.last);
  storeCopy(state, effects);
}

function storeCopy(state: MemberState, effects: MongoEffects): void {
  // Use up this term's vote, because the member may have voted in this term before it lost its
  // disk.
  if (state.vote.term < state.term) state.vote = { term: state.term, for: state.self };
  state.isCopied = true;
  writeMemberCheckpoint(state, effects);
}

/** Once the copy is on disk, the member replicates and votes like any other. */
export function onCheckpointed(state: MemberState): void {
  const { checkpoints: pendingCheckpoints } = state.journal;
  if (!state.isCopied || pendingCheckpoints) return;
  delete state.isCopied;
  state.role = state.spec.isArbiter ? "arbiter" : "secondary";
}
