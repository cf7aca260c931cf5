/** The state of a server before its disk is replayed. */

import type { Address } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import { emptyWindow } from "../../parts/collections/replay-window.ts";
import { emptyLog, type Lsn } from "../../parts/replication/replicated-log.ts";
import { createDatabase } from "./database.ts";
import { hasSyncKey } from "./patroni/sync-key.ts";
import { createInitialSyncKey } from "./patroni/synchronous-standbys.ts";
import type { ServerSetup, ServerState } from "./state.ts";

export function createServerState(self: Address, setup: ServerSetup, at: LocalTime): ServerState {
  const { servers, first, config, indexes } = setup;
  // Like etcd, a server that starts gives every lease its full time to live.
  const until = after(at, config.leaderLockTtl);
  const syncKey = hasSyncKey(config) ? createInitialSyncKey(setup) : undefined;
  const withData = servers.filter(({ isWitness }) => !isWitness);
  return {
    self,
    setup,
    isWitness: !withData.some(({ address }) => address === self),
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
    replayWindow: emptyWindow(),
    waitsDue: undefined,
    isWatchingIdle: false,
    isWritingSoon: false,
    ...(syncKey && {
      syncKey,
      storedSyncKey: syncKey,
      memberKeys: new Map(withData.map(({ address }) => [address, until])),
    }),
  };
}
