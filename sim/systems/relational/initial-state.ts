/** The state of a server before its disk is replayed. */

import type { Address, RecoveredDisk } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import { emptyWindow } from "../../parts/collections/replay-window.ts";
import { emptyLog, type Lsn } from "../../parts/replication/replicated-log.ts";
import { createDatabase } from "./database.ts";
import type { DiskRecord } from "./messages.ts";
import { hasSyncKey } from "./patroni/sync-key.ts";
import { createInitialSyncKey } from "./patroni/synchronous-standbys.ts";
import { hasDedicatedLock, type ServerSetup, type ServerState } from "./state.ts";

export function createServerState(
  self: Address,
  setup: ServerSetup,
  at: LocalTime,
  { records, restarted, keptPageCache }: RecoveredDisk<DiskRecord>,
): ServerState {
  const { servers, first, config, indexes } = setup;
  // Like etcd, a server that starts gives every lease its full time to live.
  const until = after(at, config.leaderLockTtl);
  const syncKey = hasSyncKey(config) ? createInitialSyncKey(setup) : undefined;
  const withData = servers.filter(({ isWitness }) => !isWitness).map(({ address }) => address);
  const memberKey = { until, isAvailable: true, ...(restarted && { isAssumed: true as const }) };
  // Patroni keeps its members in memory. It outlives a kill of the server, but not a shutdown.
  const wasShutDown = records.findLast((record) => record.kind === "control")?.isShutDown;
  const hasForgottenMembers = restarted && (!keptPageCache || wasShutDown);
  const logged = records.flatMap((record) => (record.kind === "records" ? record.records : []));
  return {
    self,
    setup,
    isWitness: !withData.includes(self),
    hasAllData: true,
    timeline: 0,
    wal: { log: emptyLog(1 as Lsn), bytes: 0, starts: [] },
    disk: { submitted: 0, flushed: 0, isBusy: false },
    database: createDatabase(indexes),
    applied: 0,
    replays: [],
    source: undefined,
    lock: { holder: first, until, bytes: 0 },
    loopDue: at,
    primaryState: undefined,
    preVoteRound: undefined,
    candidacy: undefined,
    yieldsTo: undefined,
    recoveredRequests: new Set(logged.flatMap(({ request }) => request ?? [])),
    replayWindow: emptyWindow(),
    waitsDue: undefined,
    isWatchingIdle: false,
    isWritingSoon: false,
    ...(syncKey && { syncKey, storedSyncKey: syncKey }),
    ...((syncKey || hasDedicatedLock(setup)) && {
      memberKeys: new Map(withData.map((address) => [address, memberKey])),
    }),
    ...(hasDedicatedLock(setup) && { knownMembers: new Set(hasForgottenMembers ? [] : withData) }),
  };
}
