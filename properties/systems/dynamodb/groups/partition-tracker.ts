/** Tracks the leader, members and traffic of each partition, so that faults can target them. */

import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Placement } from "../../../../sim/kernel/topology.ts";
import { type KeyRange, wholeRange } from "../../../../sim/parts/items/key-range.ts";
import { getItemCollectionKey, itemKey } from "../../../../sim/parts/items/primary-key.ts";
import { parseGlobalTableName } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../../sim/systems/dynamodb/replication-group/setup.ts";
import { isLeading } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import {
  getHostAddress,
  indexTable,
  isIndexTable,
} from "../../../../sim/systems/dynamodb/tables.ts";
import { isLedger } from "../../../../sim/systems/dynamodb/transactions/ledger.ts";
import type {
  PartitionQuery,
  PartitionTracker,
  ReplicaMachines,
} from "../../../contracts/fault-target-checks.ts";
import { owns } from "../rules/key-range.ts";

interface Partition {
  readonly range: KeyRange;
  readonly ballot: number;
  readonly leader: Address;
  readonly members: readonly Address[];
  readonly logMembers: readonly Address[];
}

interface Table {
  readonly partitions: Map<string, Partition>;
  /** Requests are counted by item key, so that a split divides them between its two partitions. */
  readonly requests: Map<string, number>;
}

/** Returns undefined for a standalone replication group. */
export function trackPartitions(placements: readonly Placement[]): PartitionTracker | undefined {
  const tracker = new FleetTracker();
  const setups = placements.flatMap(({ role, setup }) =>
    role === replica && (setup as ReplicaSetup).partition !== undefined
      ? [setup as ReplicaSetup]
      : [],
  );
  for (const setup of setups) tracker.addPartition(setup);
  return setups.length === 0 ? undefined : tracker;
}

export function nameLeader({
  setup: { table = "" },
}: {
  readonly setup: ReplicaSetup;
}): string | undefined {
  return isIndexTable(table) ? "GSI leader" : isLedger(table) ? "ledger leader" : undefined;
}

class FleetTracker implements PartitionTracker {
  /** In the order of the deployment, so the first Region's replica of a global table comes first. */
  private readonly tables = new Map<string, Table>();
  private keySalt: string | undefined;

  readonly observer: Observer = {
    watches: [replica],
    onStep: (step) => {
      const roleStep = step.by(replica);
      if (roleStep === undefined) return;
      const { event, actor } = roleStep;
      const { setup, range, members, logMembers, promised: ballot } = actor.state;
      const { partitions, requests } = this.addPartition(setup);
      if (event?.kind === "message" && event.message.kind === "forward") {
        const { key } = event.message.request;
        requests.set(key, (requests.get(key) ?? 0) + 1);
      }
      const name = setup.partition ?? "";
      if (isLeading(actor.state) && ballot >= (partitions.get(name)?.ballot ?? 0))
        partitions.set(name, { range, ballot, leader: actor.address, members, logMembers });
    },
  };

  /** An idle replica takes no step, so a partition starts with the leader that its setup names. */
  addPartition(setup: ReplicaSetup): Table {
    const { table: name = "", partition = "", range = wholeRange, members } = setup;
    this.keySalt = setup.config.keySalt;
    const table = this.tables.get(name) ?? { partitions: new Map(), requests: new Map() };
    this.tables.set(name, table);
    if (!table.partitions.has(partition)) {
      const leader = setup.firstLeader ?? members[0]!;
      const logMembers = setup.witness === undefined ? [] : [setup.witness];
      table.partitions.set(partition, { range, ballot: 0, leader, members, logMembers });
    }
    return table;
  }

  isLeader(machine: string): boolean {
    return [...this.tables.values()].some(({ partitions }) =>
      [...partitions.values()].some(({ leader }) => getHostAddress(leader) === machine),
    );
  }

  listIndexes(table: string | undefined): readonly string[] {
    const prefix = indexTable(this.findBaseTable(table), "");
    return [...this.tables.keys()]
      .filter((name) => name.startsWith(prefix))
      .map((name) => name.slice(prefix.length));
  }

  listPartitions({ table, index, key }: PartitionQuery): readonly ReplicaMachines[] {
    const base = this.findBaseTable(table);
    const found = this.tables.get(index === undefined ? base : indexTable(base, index));
    if (found === undefined) return [];
    // The items of one partition key can span several partitions.
    const collection = key === undefined ? undefined : itemKey(key, undefined, this.keySalt);
    const requests = [...found.requests].filter(
      ([item]) => collection === undefined || getItemCollectionKey(item) === collection,
    );
    return [...found.partitions.values()]
      .map((partition) => ({
        partition,
        count: sumRequests(requests.filter(([item]) => owns(partition.range, item))),
      }))
      .filter(
        ({ partition, count }) =>
          collection === undefined || count > 0 || owns(partition.range, collection),
      )
      .sort((one, other) => other.count - one.count)
      .map(({ partition: { leader, members, logMembers } }) => ({
        leader: getHostAddress(leader),
        members: members.filter((member) => !logMembers.includes(member)).map(getHostAddress),
      }));
  }

  /** Finds the named table, or else the busiest. For a global table, returns its first replica. */
  private findBaseTable(tableName: string | undefined): string {
    const names = [...this.tables.keys()].filter((name) => !isIndexTable(name) && !isLedger(name));
    const findFirst = (table: string | undefined) =>
      names.find((name) => name === table || parseGlobalTableName(name) === table);
    const count = (name: string) => sumRequests([...this.tables.get(name)!.requests]);
    return (
      findFirst(tableName) ??
      findFirst(parseGlobalTableName(names.toSorted((a, b) => count(b) - count(a))[0] ?? "")) ??
      ""
    );
  }
}

const sumRequests = (requests: readonly (readonly [string, number])[]): number =>
  requests.reduce((sum, [, count]) => sum + count, 0);
