/** Tracks the values of Patroni's /sync key that the lock service has on disk. */

import type { Address } from "../../../sim/kernel/role.ts";
import type { SyncKey } from "../../../sim/systems/relational/patroni/sync-key.ts";
import type { Config } from "../../../sim/systems/relational/settings.ts";
import type { ServerSetup } from "../../../sim/systems/relational/state.ts";
import { listDurableRecords } from "../../checks/durable-records.ts";
import type { ServerStep } from "./acknowledged.ts";

export const isManagedByPatroni = ({ replicationMode, synchronousStandbys }: Config): boolean =>
  synchronousStandbys > 0 && (replicationMode === "on" || replicationMode === "quorum");

export const listLockService = ({ servers, config }: ServerSetup) =>
  servers.filter((each) => config.lockService === "shared" || each.isLockServer);

export const compareSyncKeys = (one: SyncKey, other: SyncKey): number =>
  one.timeline - other.timeline || one.version - other.version;

export class SyncKeyHistory {
  /** The keys of each primary's timeline that a candidate may still read, oldest first. */
  private readonly timelines = new Map<number, { key: SyncKey; storedBy: Set<Address> }[]>();
  /** The timelines that have a key on a majority's disks. */
  private readonly storedByMajority = new Set<number>();

  record(step: ServerStep): void {
    const { address, state } = step.actor;
    if (!isManagedByPatroni(state.setup.config)) return;
    for (const record of listDurableRecords(step)) {
      const key = record.kind === "locked" ? record.renew.syncKey : undefined;
      if (key === undefined) continue;
      const entries = this.timelines.get(key.timeline) ?? [];
      if (key.version > (entries.at(-1)?.key.version ?? -1))
        this.timelines.set(key.timeline, [...entries, { key, storedBy: new Set() }]);
      this.addHolder(key, address, state.setup);
    }
  }

  /** Lists the keys of a timeline that a majority has not replaced. */
  listReadable(timeline: number): readonly SyncKey[] {
    return (this.timelines.get(timeline) ?? []).map(({ key }) => key);
  }

  /**
   * Lists the keys that a candidate for this timeline may have read: the newest earlier key that a
   * majority has stored, and those after it. Returns undefined if a majority has stored none.
   */
  listInherited(timeline: number): readonly SyncKey[] | undefined {
    const earlier = [...this.timelines.keys()].filter((each) => each < timeline);
    const stored = earlier.filter((each) => this.storedByMajority.has(each));
    if (stored.length === 0) return undefined;
    const newest = Math.max(...stored);
    return earlier.filter((each) => each >= newest).flatMap((each) => this.listReadable(each));
  }

  private addHolder(key: SyncKey, holder: Address, setup: ServerSetup): void {
    const entries = this.timelines.get(key.timeline)!;
    const members = listLockService(setup);
    const index = entries.findIndex((entry) => entry.key.version === key.version);
    if (index === -1 || !members.some(({ address }) => address === holder)) return;
    if (2 * entries[index]!.storedBy.add(holder).size <= members.length) return;
    entries.splice(0, index);
    this.storedByMajority.add(key.timeline);
  }
}
