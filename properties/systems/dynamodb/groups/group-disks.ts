/**
 * Inspects the disks of one replication group rather than its replicas' state, so that a bookkeeping
 * bug cannot mask itself. A wiped disk still counts as holding its earlier records, because disk loss
 * is not the protocol's fault.
 */

import type { DiskRecord, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { isMajority } from "../../../history-analysis/rules/majority.ts";
import type { ReplicaView } from "./replication-groups.ts";

type LogPosition = Pick<LogRecord, "lsn" | "ballot">;
type GroupMembers = Readonly<Pick<ReplicaState, "members" | "setup">>;

export class GroupDisks {
  /** A view remains valid while its machine is down, because the disk still exists. */
  private readonly views = new Map<string, ReplicaView>();
  private readonly flushed = new Map<string, LogPosition>();
  /** For each replica, the last position that it flushed before its disk was most recently wiped. */
  private readonly wiped = new Map<string, LogPosition | undefined>();

  /** Call with every step of every replica of the group. */
  observe({ actor, event }: RoleStep<ReplicaState, unknown, DiskRecord>): void {
    if (event === undefined) {
      this.views.set(actor.address, actor);
      if (actor.disk.length === 0) this.wiped.set(actor.address, this.flushed.get(actor.address));
    } else if (event.kind === "persisted" && event.record.kind === "records") {
      const last = event.record.records[event.record.records.length - 1];
      if (last !== undefined) this.flushed.set(actor.address, last);
    } else if (event.kind === "persisted" && event.record.kind === "checkpoint") {
      const { records, upTo, promised } = event.record;
      this.flushed.set(actor.address, records.at(-1) ?? { lsn: upTo, ballot: promised });
    }
  }

  /** Returns the end of a sentence if the record is not durable, or undefined if it is. */
  describeDurabilityGap(group: GroupMembers, record: LogRecord): string | undefined {
    const requirement = this.findUnmetRequirement(group, record);
    if (requirement === undefined) return undefined;
    const holders = [...this.views.values()].filter((view) => this.wasDurable(view, record));
    const addresses = holders.map(({ address }) => address).join(", ") || "nowhere";
    return `before ${requirement} had it on disk (stored on: ${addresses})`;
  }

  /** Removed and joining replicas do not count. A Region's zones are named "<Region>-<zone>". */
  private findUnmetRequirement(
    { members, setup }: GroupMembers,
    record: LogRecord,
  ): string | undefined {
    const zones: string[] = [];
    for (const member of members) {
      const view = this.views.get(member);
      if (view !== undefined && this.wasDurable(view, record)) zones.push(view.zone);
    }
    if (!isMajority(zones.length, members.length)) return "a majority";
    // The single-partition deployment has no `node`, and can be configured with replicas in one zone.
    if (setup.node === undefined) return undefined;
    if (zones.every((zone) => zone === zones[0])) return "two zones";
    if (setup.spansRegions !== true) return undefined;
    return new Set(zones.map((zone) => zone.split("-")[0])).size > 1 ? undefined : "two Regions";
  }

  private wasDurable({ address, disk }: ReplicaView, record: LogRecord): boolean {
    if (isOnDisk(disk, record)) return true;
    const last = (disk.length === 0 ? this.flushed : this.wiped).get(address);
    // Compare ballots too, because a later leader may reuse the position for a record that the lost
    // disk never had.
    return last !== undefined && last.lsn >= record.lsn && last.ballot >= record.ballot;
  }
}

/**
 * Whether the disk holds the record. The search runs from newest to oldest. Leaders send records in
 * order, so an earlier position with the same or a lower ballot proves that the record has not
 * arrived.
 */
export function isOnDisk(disk: readonly DiskRecord[], record: LogRecord): boolean {
  for (let index = disk.length - 1; index >= 0; index -= 1) {
    const entry = disk[index]!;
    if (entry.kind === "checkpoint") {
      return entry.upTo >= record.lsn || entry.records.some((stored) => isSame(stored, record));
    }
    if (entry.kind !== "records") continue;
    const first = entry.records[0]!;
    const found = entry.records[record.lsn - first.lsn];
    if (found !== undefined) return isSame(found, record);
    if (first.lsn < record.lsn && first.ballot <= record.ballot) return false;
  }
  return false;
}

const isSame = (left: LogRecord, right: LogRecord): boolean =>
  left.lsn === right.lsn && left.request === right.request && left.value === right.value;
