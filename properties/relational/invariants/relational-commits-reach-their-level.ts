import type { Address } from "../../../sim/kernel/role.ts";
import { recordAt } from "../../../sim/parts/replicated-log.ts";
import type { WalRecord } from "../../../sim/systems/relational/log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import { listDurableRecords } from "../../durable-records.ts";
import type { Invariant } from "../../property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { formatWalPosition, getLsn, toWalPosition } from "../log-positions.ts";
import { satisfiesCommitLevel } from "../rules/commit-level.ts";
import { trackSemiSyncFallback } from "../semi-sync.ts";

/** Checks what servers have flushed, not what they reported to the primary. */
export const relationalCommitsReachTheirLevel: Invariant = {
  kind: "invariant",
  name: "relational-commits-reach-their-level",
  statement:
    "When a commit is acknowledged, it is on every disk that its synchronous_commit level requires.",
  source:
    "PostgreSQL manual, synchronous_commit and synchronous_standby_names; MySQL manual, semisynchronous replication",
  watches: [server],
  // Faults can keep a short run from promoting a primary.
  onOccasion: true,

  watch() {
    let checked = 0;
    const acknowledged = readAcknowledged();
    const isAsynchronous = trackSemiSyncFallback();
    const disks = new Map<number, Set<Address>>();
    // A server that later rewinds still counts, because its acknowledgment may be in flight.
    const recordFlushed = (records: readonly WalRecord[], who: Address): void => {
      for (const record of records) {
        const recordPosition = toWalPosition(record);
        disks.set(recordPosition, (disks.get(recordPosition) ?? new Set<Address>()).add(who));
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
        for (const record of listDurableRecords(move)) {
          if (record.kind === "records") recordFlushed(record.records, address);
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
        const synchronous = isAsynchronous(move) ? 0 : synchronousStandbys;
        // A new primary shows commits of earlier timelines. They are safe once its own first record is.
        if (move.effects.some((each) => each.kind === "mark" && each.name === "primary-serves")) {
          const first = toWalPosition(recordAt(state.wal.log, state.leading!.begins)!);
          if ((disks.get(first)?.size ?? 0) <= synchronous) {
            return `${address} began to serve before its first record ${formatWalPosition(first)} was on the required disks`;
          }
        }
        for (const { level, position } of acknowledged(step)) {
          checked += 1;
          if (level === "remote_write" || level === "remote_apply") {
            const standbys = [...(progress.get(state.timeline)?.values() ?? [])];
            const reached = standbys.filter((each) => each[level] >= getLsn(position)).length;
            if (reached < synchronous) {
              return `commit ${formatWalPosition(position)} was acknowledged at level ${level} when only ${reached} of the ${synchronous} required standbys had reached that level`;
            }
          }
          const holders = disks.get(position) ?? new Set();
          const isOnPrimarysDisk = holders.has(address);
          const standbyDisks = holders.size - (isOnPrimarysDisk ? 1 : 0);
          // A commit is acknowledged only once. Entries for unacknowledged commits remain until the
          // run ends.
          disks.delete(position);
          if (satisfiesCommitLevel({ level, synchronous, isOnPrimarysDisk, standbyDisks }))
            continue;
          return `commit ${formatWalPosition(position)} was acknowledged at level ${level} before it was on the required disks (standbys with it on disk: ${standbyDisks})`;
        }
        return undefined;
      },
    };
  },
};
