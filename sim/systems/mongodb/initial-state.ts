import type { Address } from "../../kernel/role.ts";
import { type LocalTime, minutes } from "../../kernel/time.ts";
import { emptyWindow } from "../../parts/collections/replay-window.ts";
import { emptyLog, type Lsn } from "../../parts/replication/replicated-log.ts";
import type { MemberSetup } from "./member-setup.ts";
import { zeroOpTime } from "./optime.ts";
import type { MemberState } from "./state.ts";

export function createMemberState(
  self: Address,
  setup: MemberSetup,
  at: LocalTime,
  uptime?: number,
): MemberState {
  const spec = setup.members.find(({ address }) => address === self)!;
  return {
    self,
    setup,
    spec,
    startedAt: at,
    at,
    clock: at,
    role: spec.isArbiter ? "arbiter" : "secondary",
    term: 0,
    vote: { term: 0, for: self },
    log: emptyLog(1 as Lsn),
    terms: [],
    last: zeroOpTime,
    applied: zeroOpTime,
    committed: zeroOpTime,
    documents: new Map(),
    journal: {
      submittedUpTo: 0,
      durableUpTo: zeroOpTime,
      isBusy: false,
      isWanted: false,
      isTimed: false,
      sinceCheckpoint: 0,
    },
    peers: new Map(),
    heartbeats: new Map(),
    primary: undefined,
    // This time is long past, so that a member's start does not postpone other members' elections.
    primaryAt: (at - setup.config.electionTimeout - minutes(1)) as LocalTime,
    termAt: undefined,
    source: undefined,
    isStreamOpen: false,
    sourceHeardAt: at,
    refetchedAt: undefined,
    blockedReport: undefined,
    lastRefetchAt: 0 as LocalTime,
    tailers: new Map(),
    primaryState: undefined,
    candidacy: undefined,
    isApplying: false,
    takeover: undefined,
    quietUntil: 0 as LocalTime,
    rollbacks: [],
    parked: [],
    replayWindow: emptyWindow(),
    ...(setup.cluster === undefined
      ? {}
      : { cluster: { map: undefined, readAt: zeroOpTime, awaitingMap: [] } }),
    ...(uptime && { uptime }),
  };
}
