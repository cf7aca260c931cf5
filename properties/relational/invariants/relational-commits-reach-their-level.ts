import type { Address } from "../../../sim/kernel/role.ts";
import { recordAt } from "../../../sim/parts/replicated-log.ts";
import type { WalRecord } from "../../../sim/systems/relational/log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { nowOnDisk } from "../../now-on-disk.ts";
import type { Invariant } from "../../property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { lsnOf, placeOf, placeText } from "../places.ts";
import { areEnough } from "../rules/enough-servers.ts";
import { readSemiSync } from "../semi-sync.ts";

/** Looks at disks: at what servers have written, not at what they have told the primary. */
export const relationalCommitsReachTheirLevel: Invariant = {
  kind: "invariant",
  name: "relational-commits-reach-their-level",
  statement:
    "When a client is told that its commit is done, the disks that synchronous_commit names have it.",
  source:
    "PostgreSQL manual, synchronous_commit and synchronous_standby_names; MySQL manual, semisynchronous replication",
  watches: [server],
  // Faults can keep a short run from promoting a primary.
  onOccasion: true,

  watch() {
    let checked = 0;
    const acknowledged = readAcknowledged();
    const goesOnAlone = readSemiSync();
    const disks = new Map<number, Set<Address>>();
    // A server that later rewinds still counts, because its acknowledgment may be in flight.
    const note = (records: readonly WalRecord[], who: Address): void => {
      for (const record of records) {
        const place = placeOf(record);
        disks.set(place, (disks.get(place) ?? new Set<Address>()).add(who));
      }
    };
    /** By timeline and standby: how much of the log the standby has had in memory and has applied. */
    const progress = new Map<
      number,
      Map<Address, { remote_write: number; remote_apply: number }>
    >();
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const move = step.by(server)!;
        const { who } = move;
        const { address, state } = who;
        for (const record of nowOnDisk(move)) {
          if (record.kind === "records") note(record.records, address);
        }
        if (state.source !== undefined) {
          const standbys = progress.get(state.timeline) ?? new Map();
          const before = standbys.get(address);
          standbys.set(address, {
            remote_write: Math.max(before?.remote_write ?? 0, state.wal.log.last),
            remote_apply: Math.max(before?.remote_apply ?? 0, state.applied),
          });
          progress.set(state.timeline, standbys);
        }
        const { synchronousStandbys } = state.setup.config;
        const synchronous = goesOnAlone(move) ? 0 : synchronousStandbys;
        // A new primary shows commits of earlier timelines. They are safe once its own first record is.
        if (move.effects.some((each) => each.kind === "mark" && each.name === "primary-serves")) {
          const first = placeOf(recordAt(state.wal.log, state.leading!.begins)!);
          if ((disks.get(first)?.size ?? 0) <= synchronous) {
            return `${address} began to serve before its first record ${placeText(first)} was on the required disks`;
          }
        }
        for (const { level, position } of acknowledged(step)) {
          checked += 1;
          if (level === "remote_write" || level === "remote_apply") {
            const standbys = [...(progress.get(state.timeline)?.values() ?? [])];
            const reached = standbys.filter((each) => each[level] >= lsnOf(position)).length;
            if (reached < synchronous) {
              return `commit ${placeText(position)} was acknowledged at level ${level} when only ${reached} of the ${synchronous} required standbys had reached that level`;
            }
          }
          const on = disks.get(position) ?? new Set();
          const isOnPrimarysDisk = on.has(address);
          const standbyDisks = on.size - (isOnPrimarysDisk ? 1 : 0);
          // Nobody asks again; what was not answered by now is kept until the run is over.
          disks.delete(position);
          if (areEnough({ level, synchronous, isOnPrimarysDisk, standbyDisks })) continue;
          return `commit ${placeText(position)} was acknowledged at level ${level} when ${standbyDisks} standbys had it on disk`;
        }
        return undefined;
      },
    };
  },
};
