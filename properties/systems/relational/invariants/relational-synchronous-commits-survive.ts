import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { formatWalPosition, getLsn, toWalPosition } from "../log-positions.ts";
import { trackSemiSyncFallback } from "../semi-sync.ts";

export const relationalSynchronousCommitsSurvive = defineInvariant({
  name: "relational-synchronous-commits-survive",
  label: "synchronous commits survive",
  aspect: "loss",
  violation: "synchronous commits lost",
  statement: "A commit that was acknowledged as synchronously replicated is never lost.",
  source: "PostgreSQL manual, synchronous replication",
  watches: [server],
  // There is nothing to check with asynchronous replication, or if any standby may be promoted.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const acknowledged = readAcknowledged();
    const isAsynchronous = trackSemiSyncFallback();
    const synchronousCommits = new Set<number>();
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
      return undefined;
    };
  },
});
