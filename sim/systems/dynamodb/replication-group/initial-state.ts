/**
 * Builds the initial state of a replica from its setup alone. The fields are documented in
 * `ReplicaState` (`state.ts`) and `MemberState` (`sim/parts/consensus/state.ts`).
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { emptyOrderedMap } from "../../../parts/collections/ordered-map.ts";
import { emptyWindow } from "../../../parts/collections/replay-window.ts";
import { createMemberState } from "../../../parts/consensus/restart.ts";
import { wholeRange } from "../../../parts/items/key-range.ts";
import { noBallot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { LogRecord } from "../messages/records.ts";
import { isIndexTable } from "../tables.ts";
import type { ReplicaSetup } from "./setup.ts";
import type { ReplicaState } from "./state.ts";
import type { Maintenance, PurgeState } from "./state-types.ts";

export function createReplicaState(
  self: Address,
  setup: ReplicaSetup,
  at: LocalTime,
): ReplicaState {
  const { members, witness } = setup;
  const logMembers = witness === undefined ? [] : [witness];
  const membership = { members, roster: members, logMembers };
  const member = createMemberState<LogRecord>(self, setup, membership, at);
  // Copy field by field. A spread makes property access slow, and the healthy-day scenario about
  // 25% slower.
  return {
    self,
    setup,
    members,
    roster: members,
    logMembers,
    peers: member.peers,
    memberships: member.memberships,
    role: member.role,
    promised: member.promised,
    promiseDurable: member.promiseDurable,
    highest: member.highest,
    heldPrepare: member.heldPrepare,
    leader: member.leader,
    log: member.log,
    durable: member.durable,
    matched: member.matched,
    committed: member.committed,
    lastHeardAt: member.lastHeardAt,
    grants: member.grants,
    leaseEnd: member.leaseEnd,
    lastRenewal: member.lastRenewal,
    released: member.released,
    ownFrom: member.ownFrom,
    progress: member.progress,
    candidacy: member.candidacy,
    unanswered: member.unanswered,
    draining: member.draining,
    successor: member.successor,
    announcedCommit: member.announcedCommit,
    noticeDue: member.noticeDue,
    isHeartbeatTimerSet: member.isHeartbeatTimerSet,
    hasJustWoken: member.hasJustWoken,
    range: setup.range ?? wholeRange,
    ballast: setup.ballast ?? 0,
    leaving: undefined,
    routeVersion: 0 as Lsn,
    items: emptyOrderedMap(),
    checkpointed: 0 as Lsn,
    pending: [],
    uncommittedItems: undefined,
    reads: undefined,
    pages: undefined,
    nextTicket: 0,
    seen: emptyWindow(),
    recovered: undefined,
    delegated: undefined,
    covered: [],
    consumerPositions: undefined,
    unloggedPositions: undefined,
    followTimer: false,
    followedIn: noBallot,
    ownRequests: Math.max(0, at),
    maintenance: setup.control === undefined ? undefined : createMaintenance(),
    purging: isIndexTable(setup.table ?? "") ? createPurgeState() : undefined,
    ...unsetFields,
  };
}

/** Fields that are added later, in varying order, would give replicas many hidden classes. */
const unsetFields = {
  children: undefined,
  weighed: undefined,
  waitingWrites: undefined,
  readTimestamps: undefined,
  origins: undefined,
  readsHere: undefined,
  servedIn: undefined,
  joining: undefined,
  deleteStamp: undefined,
  deletesLogged: undefined,
  publishing: undefined,
  lsis: undefined,
  propagating: undefined,
  expiryCursor: undefined,
  tableIs: undefined,
  tableLogged: undefined,
  recoveryNonce: undefined,
  deferred: undefined,
  leaseLapse: undefined,
  unresponsiveSuccessor: undefined,
} satisfies Partial<ReplicaState>;

const createPurgeState = (): PurgeState => ({ tombstoneCount: 0, armed: false, upTo: 0 as Lsn });

const createMaintenance = (): Maintenance => ({
  answered: new Map(),
  healing: false,
  moving: undefined,
  scrub: undefined,
  archived: 0 as Lsn,
  archiveUpTo: 0 as Lsn,
  unarchived: 0,
  archiving: false,
  keepsHouse: false,
});
