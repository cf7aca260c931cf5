/**
 * Tracks the restarts that lost data. A lost disk may cost a copy of any key. A power loss with a
 * periodic commit log costs copies only of the keys that the node wrote since its last sync, and
 * a kill only of those that it wrote in its last 100 ms.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { DiskLosses } from "../../../checks/disk-losses.ts";
import type { RoleStep } from "../../../contracts/property.ts";

/** A killed node loses the records that no commit log marker covers yet ("unmarked"). */
const markerInterval = ms(100);
const syncKinds: readonly string[] = ["synced", "truncated", "replayed"];

interface DataLoss {
  readonly address: Address;
  /** The keys whose rows were not synced. Undefined if the disk was lost. */
  readonly keys: ReadonlySet<string> | undefined;
}

export class DataLosses {
  /** How a replica first lost Paxos state, if one has. */
  paxosLoss: "disk" | "unsynced" | "unmarked" | undefined;
  /** Whether every loss of rows so far was due to a kill. */
  areAllKills = true;
  /** Whether this step is a restart that lost flushed records. */
  hasLostDisk = false;
  /** If this step is a restart, the records that a periodic commit log may have lost. */
  unsynced: readonly CassandraRecord[] = none;
  /** If this step is a restart, the hints that were still in memory when the node stopped. */
  unflushedHints: readonly Extract<CassandraRecord, { kind: "kept" }>[] = none;
  readonly disks = new DiskLosses();
  private readonly losses: DataLoss[] = [];

  get count(): number {
    return this.losses.length;
  }

  /** Call with every step. */
  observe(step: RoleStep<NodeState, CassandraMessage, CassandraRecord>): void {
    const { event, actor } = step;
    this.hasLostDisk = this.disks.observe(step);
    this.unsynced = this.unflushedHints = none;
    if (event !== undefined) return;
    const { address, disk, state, killedAt } = actor;
    this.unflushedHints = disk
      .slice(disk.findLastIndex(({ kind }) => kind === "hints-flushed") + 1)
      .filter((record) => record.kind === "kept");
    if (state.setup.config.commitlogSync === "periodic") {
      const tail = disk.slice(disk.findLastIndex(({ kind }) => syncKinds.includes(kind)) + 1);
      this.unsynced =
        killedAt === undefined
          ? tail
          : tail.filter((record) => "at" in record && record.at! > killedAt - markerInterval);
    }
    if (this.hasLostDisk) this.paxosLoss ??= "disk";
    else if (this.listUnsyncedPaxosKeys().length > 0)
      this.paxosLoss ??= killedAt === undefined ? "unsynced" : "unmarked";
    const keys = new Set(this.listUnsyncedKeys());
    if (this.hasLostDisk) this.losses.push({ address, keys: undefined });
    else if (keys.size > 0) this.losses.push({ address, keys });
    if (this.hasLostDisk || (keys.size > 0 && killedAt === undefined)) this.areAllKills = false;
  }

  listUnsyncedKeys(): readonly string[] {
    return this.unsynced.flatMap((record) => (record.kind === "row" ? [record.key] : []));
  }

  listUnsyncedPaxosKeys(): readonly string[] {
    return this.unsynced.flatMap((record) =>
      record.kind === "promised" ||
      record.kind === "accepted" ||
      (record.kind === "row" && record.ballot !== undefined)
        ? [record.key]
        : [],
    );
  }

  /** The number of machines that may have lost this key since `count` had the given value. */
  countMachinesSince(count: number, key: string): number {
    return count === this.losses.length ? 0 : this.listMachinesSince(count, key).size;
  }

  listMachinesSince(count: number, key: string): ReadonlySet<Address> {
    const losses = this.losses.slice(count).filter(({ keys }) => keys?.has(key) ?? true);
    return new Set(losses.map(({ address }) => address));
  }
}

const none: readonly never[] = [];
