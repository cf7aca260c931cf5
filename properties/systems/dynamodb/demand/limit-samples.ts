/** Samples the throughput limits of tables and partitions. */

import { getCapacityMode } from "../../../../sim/systems/dynamodb/admission/allocation.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import { globalAdmissionControl } from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { listTokens } from "../../../../sim/systems/dynamodb/admission/table-account.ts";
import type { NodeSetup } from "../../../../sim/systems/dynamodb/storage-node/node-setup.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { World } from "../../../contracts/property.ts";
import type { ResourceDemand } from "../../../results/capacity-demand.ts";
import { type BucketHistory, directions } from "../recorders/bucket-history.ts";
import { computeInstantCapacity } from "../rules/capacity.ts";

/** The limits of one table, as pairs of an interval and the limit from then on. */
type LimitChanges = Readonly<Record<Direction, [interval: number, limit: number][]>>;

export class LimitSamples {
  private readonly readRegions = new Map<string, number>();
  private readonly tables = new Map<string, LimitChanges>();
  private readonly modes = new Map<string, ResourceDemand["mode"]>();
  private readonly history: BucketHistory;
  /** The interval of each sample, and its number in `history`. */
  private readonly samples: { readonly interval: number; readonly number: number }[] = [];
  private hasBurst = false;
  private routes: NodeSetup["routes"] | undefined;

  constructor(history: BucketHistory) {
    this.history = history;
  }

  sample(interval: number, world: World): void {
    this.samples.push({ interval, number: this.history.sample(world) });
    for (const { address, state } of world.instancesOf(storageNode)) {
      this.routes ??= state.setup.routes;
      const { config, tables, rates } = state.admission;
      if (config.admission === "none") continue;
      this.hasBurst = config.burstSeconds > 0;
      if (config.admission === "gac") continue;
      for (const table of this.history.listTables(address)) {
        const spec = tables.get(table);
        if (spec === undefined) continue;
        const changed = rates.get(spec.name);
        this.noteMode(spec.name, getCapacityMode(spec, changed));
        for (const direction of directions) {
          const limit =
            changed?.[direction] ?? computeInstantCapacity(spec.capacity, direction, config);
          addSample(this.tables, spec.name, direction, interval, limit);
        }
      }
    }
    for (const { state } of world.instancesOf(globalAdmissionControl)) {
      for (const [name, account] of state.tables) {
        this.noteMode(name, account.write.growth === undefined ? "provisioned" : "on-demand");
        for (const direction of directions)
          addSample(
            this.tables,
            name,
            direction,
            interval,
            Math.max(...listTokens(account, direction).map(({ tokens }) => tokens.rate)),
          );
        if (account.regions.length > 1) this.readRegions.set(name, account.regions.length);
      }
    }
  }

  /** Returns the limit in an interval. Before the first sample, it is the first sampled limit. */
  findTableLimit(name: string, direction: Direction, interval: number): number | undefined {
    const changes = this.tables.get(name)?.[direction];
    return (changes?.findLast(([from]) => from <= interval) ?? changes?.[0])?.[1];
  }

  /** The sum of the limits in the Regions that have clients, to compare with their total demand. */
  findTotalLimit(name: string, direction: Direction, interval: number): number | undefined {
    const limit = this.findTableLimit(name, direction, interval);
    return limit && limit * (direction === "read" ? (this.readRegions.get(name) ?? 1) : 1);
  }

  /** Like `findTableLimit`. A sample has no limit for a partition whose nodes are all down. */
  findPartitionLimit(name: string, direction: Direction, interval: number): number | undefined {
    const read = ({ number }: { number: number }) => this.history.read(name, direction, number);
    const latest = this.samples.findLast(
      (sample) => sample.interval <= interval && read(sample).length > 0,
    );
    if (latest !== undefined) return read(latest).at(-1)!.perSecond;
    const first = this.samples.find((sample) => read(sample).length > 0);
    return first && read(first)[0]!.perSecond;
  }

  listInitialPartitions(name: string): readonly string[] {
    return [...(this.routes?.values() ?? [])].flatMap(({ table, id }) =>
      table === name ? id : [],
    );
  }

  describeTable(name: string): Pick<ResourceDemand, "mode" | "hasBurst"> {
    const mode = this.modes.get(name);
    return { ...(mode && { mode }), hasBurst: this.hasBurst && mode === "provisioned" };
  }

  private noteMode(table: string, mode: ResourceDemand["mode"]): void {
    const hasChanged = this.modes.has(table) && this.modes.get(table) !== mode;
    this.modes.set(table, hasChanged ? undefined : mode);
  }
}

/** If replicas or servers disagree, the last one counts. They agree again within moments. */
function addSample(
  limits: Map<string, LimitChanges>,
  name: string,
  direction: Direction,
  interval: number,
  limit: number,
): void {
  if (!limits.has(name)) limits.set(name, { read: [], write: [] });
  const changes = limits.get(name)![direction];
  if (changes.at(-1)?.[1] !== limit) changes.push([interval, limit]);
}
