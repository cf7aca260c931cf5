import type { Address } from "../../../../sim/kernel/role.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged, type ServerStep } from "../acknowledged.ts";
import { formatWalPosition, getLsn, toWalPosition } from "../log-positions.ts";
import { trackSemiSyncFallback } from "../semi-sync.ts";
import { isManagedByPatroni } from "../sync-keys.ts";

export const relationalSynchronousCommitsSurvive = defineInvariant({
  name: "relational-synchronous-commits-survive",
  label: "synchronous commits survive",
  aspect: "loss",
  violation: "synchronous commits lost",
  statement:
    "A commit that was acknowledged as synchronously replicated is never lost, and Patroni writes a /sync key only when enough of its standbys have that commit.",
  source: "PostgreSQL manual, synchronous replication; Patroni, replication modes",
  watches: [server],
  // There is nothing to check with asynchronous replication, or if any standby may be promoted.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const acknowledged = readAcknowledged();
    const isAsynchronous = trackSemiSyncFallback();
    const synchronousCommits = new Set<number>();
    const checkSyncKey = createSyncKeyCheck();
    let newest = 0;
    return (step) => {
      const { effects, actor } = step;
      const { synchronousStandbys, synchronousMode } = actor.state.setup.config;
      const isSynchronous = !isAsynchronous(step) && synchronousStandbys > 0 && synchronousMode;
      for (const { level, position } of acknowledged(step)) {
        if (!isSynchronous || (level !== "on" && level !== "remote_apply")) continue;
        count();
        synchronousCommits.add(position);
        newest = Math.max(newest, position);
      }
      // Check that a newer primary has the newest synchronous commit. A commit can vanish without
      // a rewind if the servers that had it are down or wiped.
      const { primaryState, wal } = actor.state;
      if (
        newest > 0 &&
        primaryState !== undefined &&
        toWalPosition(recordAt(wal.log, primaryState.begins)!) > newest
      ) {
        const record = recordAt(wal.log, getLsn(newest));
        if (record === undefined || toWalPosition(record) !== newest) {
          return `${actor.address} is the primary but lacks commit ${formatWalPosition(newest)}, which was acknowledged as synchronous`;
        }
      }
      for (const effect of effects) {
        if (effect.kind !== "persist" || effect.record.kind !== "rewound") continue;
        const lost = effect.record.lost.find((record) =>
          synchronousCommits.has(toWalPosition(record)),
        );
        if (lost !== undefined) {
          return `${actor.address} discarded commit ${formatWalPosition(toWalPosition(lost))}, which was acknowledged as synchronously replicated`;
        }
      }
      return checkSyncKey(step, newest);
    };
  },
});

/**
 * A candidate may rely on a /sync key as soon as the primary sends it. Without this check, a wrong
 * key would show only if the primary also failed before the named standbys had caught up.
 */
function createSyncKeyCheck(): (step: ServerStep, newestCommit: number) => string | undefined {
  /** By timeline: the last version of the key, and the highest LSN that each standby has flushed. */
  const timelines = new Map<number, { version: number; readonly flushed: Map<Address, number> }>();
  return ({ event, effects, actor: { address, state } }, newestCommit) => {
    if (state.primaryState === undefined || !isManagedByPatroni(state.setup.config))
      return undefined;
    // The key of version 0 is the cluster's initial key, or names no standby.
    const known = timelines.get(state.timeline) ?? { version: 0, flushed: new Map() };
    timelines.set(state.timeline, known);
    if (event?.kind === "message" && event.message.kind === "received") {
      const { timeline, flushed } = event.message;
      if (timeline === state.timeline)
        known.flushed.set(event.from, Math.max(flushed, known.flushed.get(event.from) ?? 0));
    }
    for (const effect of effects) {
      const key =
        effect.kind === "send" && effect.message.kind === "renew" && effect.message.syncKey;
      if (!key || key.version <= known.version) continue;
      known.version = key.version;
      const lsn = getLsn(newestCommit);
      const record = recordAt(state.wal.log, lsn);
      // The keys of a newer primary replace those of one that lacks the commit.
      if (record === undefined || toWalPosition(record) !== newestCommit) continue;
      const lagging = key.standbys.filter((standby) => (known.flushed.get(standby) ?? 0) < lsn);
      if (key.standbys.length - lagging.length < key.count)
        return `${address} wrote a /sync key before ${lagging.join(" or ")} had flushed commit ${formatWalPosition(newestCommit)}, which was acknowledged as synchronous`;
    }
    return undefined;
  };
}
