import type { Lsn } from "../../../../sim/parts/replication/replicated-log.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { type ArchivedSegment, archive } from "../../../../sim/systems/dynamodb/archive/archive.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listReplicationGroups, type ReplicaView } from "../groups/replication-groups.ts";

/** Inspects the archived records one by one instead of relying on checksums. */
export const logArchiveIsComplete = defineFinalCheck({
  name: "log-archive-is-complete",
  label: "log archive is complete",
  aspect: "other",
  violation: "log archive incomplete",
  statement: "A partition's archived log has no gaps and matches the logs of its replicas.",
  source: "ATC '22, §5.1, §5.2 (archived logs are checked before they are uploaded)",

  check(world) {
    let checked = 0;
    const logs = new Map<string, readonly ArchivedSegment[]>();
    for (const { state } of world.instancesOf(archive)) {
      for (const [partition, segments] of state.segments) logs.set(partition, segments);
    }
    for (const [partition, segments] of logs) {
      const views = listReplicationGroups(world).find(
        (group) => group.partition === partition,
      )?.views;
      const reason =
        findArchiveGap(partition, segments) ??
        findReplicaMismatch(partition, segments, views ?? []);
      if (reason !== undefined) return { verdict: "broken", checked, reason };
      for (const { records, forgotten } of segments) checked += forgotten?.count ?? records.length;
    }
    return {
      verdict: checked === 0 ? "unknown" : "holds",
      checked,
      reason: `checked ${counted(checked, "archived record")} in ${counted(logs.size, "partition")}; none is missing`,
    };
  },
});

/**
 * Checks that the archived positions are contiguous. If an old segment's records were discarded,
 * `forgotten` holds only their range and count.
 */
function findArchiveGap(
  partition: string,
  segments: readonly ArchivedSegment[],
): string | undefined {
  let next: number | undefined;
  for (const { segment, records, forgotten } of segments) {
    if (forgotten !== undefined && forgotten.count !== forgotten.to - forgotten.from + 1) {
      return `the archive of ${partition} has ${counted(forgotten.count, "record")} for positions ${forgotten.from} to ${forgotten.to}, expected one per position`;
    }
    for (const lsn of forgotten === undefined ? listPositions(records) : [forgotten.from]) {
      if (next !== undefined && lsn !== next) {
        return `the archive of ${partition} continues at position ${lsn}, expected ${next}`;
      }
      next = lsn + 1;
    }
    if (forgotten !== undefined) next = forgotten.to + 1;
    if (next !== segment.to + 1) {
      return `an archive segment of ${partition} claims to end at position ${segment.to}, but its records end just before position ${next}`;
    }
  }
  return undefined;
}

const listPositions = (records: readonly LogRecord[]): readonly Lsn[] =>
  records.map(({ lsn }) => lsn);

function findReplicaMismatch(
  partition: string,
  segments: readonly ArchivedSegment[],
  views: readonly ReplicaView[],
): string | undefined {
  const firstArchivedPosition = segments[0]?.segment.from;
  for (const { address, state } of views) {
    // A replica with `joins` set started empty and joined the group later.
    const { born: splitLsn = 0 } = state.setup;
    if (
      state.setup.joins !== true &&
      firstArchivedPosition !== undefined &&
      firstArchivedPosition !== splitLsn + 1
    ) {
      return `the archive of ${partition} starts at position ${firstArchivedPosition}, expected ${splitLsn + 1}`;
    }
    for (const { records } of segments) {
      const mismatch = records.find((record) => differs(record, recordAt(state.log, record.lsn)));
      if (mismatch !== undefined) return describeMismatch(address, mismatch.lsn);
    }
  }
  return undefined;
}

const describeMismatch = (address: string, lsn: Lsn): string =>
  `the record at position ${lsn} on ${address} differs from the archived record`;

const differs = (archived: LogRecord, onReplica: LogRecord | undefined): boolean =>
  onReplica !== undefined &&
  (archived.request !== onReplica.request ||
    archived.key !== onReplica.key ||
    archived.value !== onReplica.value);
