import { recordAt } from "../../../sim/parts/replicated-log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { Invariant } from "../../property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { lsnOf, placeOf, placeText } from "../places.ts";
import { readSemiSync } from "../semi-sync.ts";

export const relationalSynchronousCommitsStay: Invariant = {
  kind: "invariant",
  name: "relational-synchronous-commits-stay",
  statement: "No server throws away a commit that was acknowledged as on a standby's disk.",
  source: "PostgreSQL manual, synchronous replication",
  watches: [server],
  // Not where replication is asynchronous, or whoever is there may be promoted.
  onOccasion: true,

  watch() {
    let checked = 0;
    const acknowledged = readAcknowledged();
    const goesOnAlone = readSemiSync();
    const final = new Set<number>();
    let newest = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const move = step.by(server)!;
        const { effects, who } = move;
        const { synchronousStandbys, synchronousMode } = who.state.setup.config;
        const isSynchronous = !goesOnAlone(move) && synchronousStandbys > 0 && synchronousMode;
        for (const { level, position } of acknowledged(step)) {
          if (!isSynchronous || (level !== "on" && level !== "remote_apply")) continue;
          checked += 1;
          final.add(position);
          newest = Math.max(newest, position);
        }
        // A commit can also vanish without a rewind, when the servers that had it are down or wiped.
        const { leading, wal } = who.state;
        if (
          newest > 0 &&
          leading !== undefined &&
          placeOf(recordAt(wal.log, leading.begins)!) > newest
        ) {
          const record = recordAt(wal.log, lsnOf(newest));
          if (record === undefined || placeOf(record) !== newest) {
            return `${who.address} is the primary but lacks commit ${placeText(newest)}, which was acknowledged as synchronous`;
          }
        }
        for (const effect of effects) {
          if (effect.kind !== "persist" || effect.record.kind !== "rewound") continue;
          const lost = effect.record.lost.find((record) => final.has(placeOf(record)));
          if (lost !== undefined) {
            return `${who.address} throws away ${placeText(placeOf(lost))}, which was acknowledged as on a standby`;
          }
        }
        return undefined;
      },
    };
  },
};
