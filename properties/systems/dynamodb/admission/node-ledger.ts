/**
 * The checker's own record (ledger) of the token buckets on one storage node. A partition's share
 * is its part of the table's capacity, in units per second, which adaptive capacity can boost. The
 * ledger applies the messages that the node receives, and never reads the node's admission state.
 */

import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type {
  RatesChanged,
  TableRates,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { Route } from "../../../../sim/systems/dynamodb/messages/routing.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { listHostedPartitions } from "../../../../sim/systems/dynamodb/storage-node/hosted-replicas.ts";
import {
  getPartitionRoute,
  hostsPartition,
  type NodeDiskRecord,
  type NodeState,
} from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { replicaOn } from "../../../../sim/systems/dynamodb/tables.ts";
import type { RoleView } from "../../../contracts/property.ts";
import { computeInstantCapacity } from "../rules/capacity.ts";
import { countPartitions } from "./partition-counts.ts";
import { addToReferenceBucket, directions, type ReferenceBucket } from "./reference-bucket.ts";
import {
  changeShare,
  createFullBucket,
  createShareLedger,
  type ShareLedger,
} from "./share-ledger.ts";

export interface NodeLedger {
  readonly view: RoleView<NodeState, NodeDiskRecord>;
  readonly startedAt: number;
  /** The newest capacity update of each table. */
  readonly rates: Map<string, TableRates>;
  /** The partitions whose routes the node has received since it started. */
  readonly routed: Set<string>;
  /** How many times each partition has split. */
  readonly splits: Map<string, number>;
  readonly partitions: Map<string, PartitionLedger>;
  /** Undefined if nodes have no limits of their own. */
  readonly capacity: Record<Direction, ReferenceBucket> | undefined;
  /**
   * The last report of each other node. `write` is its spare write units, and `led` is the total
   * number of units that its leaders have replicated to this node.
   */
  readonly peers: Map<string, { readonly write: number; readonly led: number }>;
}

type PartitionLedger = Record<Direction, ShareLedger> & { readonly table: string };

export function createNodeLedger(view: NodeLedger["view"]): NodeLedger {
  const { nodeTokenBuckets, nodeReadCapacity, nodeWriteCapacity } = view.state.setup.config;
  const { clock, disk } = view;
  return {
    view,
    startedAt: clock,
    rates: new Map(
      disk.flatMap((record) =>
        record.kind === "rates-changed" ? [[record.table, record.rates]] : [],
      ),
    ),
    routed: new Set(),
    splits: new Map(),
    partitions: new Map(),
    capacity: nodeTokenBuckets
      ? {
          read: createFullBucket(nodeReadCapacity, clock),
          write: createFullBucket(nodeWriteCapacity, clock),
        }
      : undefined,
    peers: new Map(),
  };
}

const getPartitionLimit = ({ view }: NodeLedger, direction: Direction): number =>
  view.state.setup.config[direction === "read" ? "partitionReadLimit" : "partitionWriteLimit"];

/**
 * Divides the table's capacity evenly among its initial partitions, and halves a share with each
 * split (§4). The k-th child of a partition is named "<parent>.k" and starts with k halvings.
 */
export function computeEvenShare(
  node: NodeLedger,
  partition: string,
  table: string,
  direction: Direction,
): number {
  const { config, tables, routes } = node.view.state.setup;
  const spec = tables.get(table);
  if (spec === undefined) return getPartitionLimit(node, direction);
  const total =
    node.rates.get(table)?.[direction] ?? computeInstantCapacity(spec.capacity, direction, config);
  const initialCount = countPartitions(routes).get(table) ?? 0;
  let halvings = node.splits.get(partition) ?? 0;
  for (const child of partition.slice(table.length).split(".").slice(1)) halvings += Number(child);
  return Math.min(getPartitionLimit(node, direction), total / initialCount / (1 << halvings));
}

/** An idle partition has been earning tokens since the node started or its GSI was created. */
export function getPartitionLedger(
  node: NodeLedger,
  partition: string,
  table: string,
): PartitionLedger {
  const known = node.partitions.get(partition);
  if (known !== undefined) return known;
  const [base = "", index] = table.split("/");
  const createdAt = node.view.state.setup.tables
    .get(base)
    ?.indexes?.find(({ name }) => name === index)?.from;
  return createPartitionLedger(
    node,
    partition,
    table,
    Math.max(node.startedAt, createdAt ?? node.startedAt),
  );
}

function createPartitionLedger(
  node: NodeLedger,
  partition: string,
  table: string,
  at: number,
): PartitionLedger {
  const { burstSeconds } = node.view.state.setup.config;
  const create = (direction: Direction): ShareLedger =>
    createShareLedger(
      computeEvenShare(node, partition, table, direction),
      getPartitionLimit(node, direction),
      burstSeconds,
      at,
    );
  const ledger = { table, read: create("read"), write: create("write") };
  node.partitions.set(partition, ledger);
  return ledger;
}

function resetShares(node: NodeLedger, partition: string, ledger: PartitionLedger): void {
  for (const direction of directions)
    changeShare(
      ledger[direction],
      computeEvenShare(node, partition, ledger.table, direction),
      node.view.clock,
    );
}

/** Applies a capacity update. Returns false if it is not new. */
export function applyCapacityUpdate(node: NodeLedger, { table, rates }: RatesChanged): boolean {
  if (rates.version <= (node.rates.get(table)?.version ?? 0)) return false;
  const { state } = node.view;
  for (const partition of listHostedPartitions(state)) {
    if (getPartitionRoute(state, partition)?.table === table)
      getPartitionLedger(node, partition, table);
  }
  node.rates.set(table, rates);
  for (const [partition, ledger] of node.partitions) {
    if (ledger.table === table) resetShares(node, partition, ledger);
  }
  return true;
}

function applyRoute(node: NodeLedger, { id, table, members, splits = 0 }: Route): void {
  const { state, address, clock } = node.view;
  const isNew = !node.routed.has(id) && !state.setup.routes.has(id);
  node.routed.add(id);
  if (isNew && members.includes(replicaOn(id, address)))
    createPartitionLedger(node, id, table, clock);
  applySplitCount(node, id, table, splits);
}

function applySplitCount(node: NodeLedger, partition: string, table: string, splits: number): void {
  if (splits <= (node.splits.get(partition) ?? 0)) return;
  const ledger = getPartitionLedger(node, partition, table);
  node.splits.set(partition, splits);
  resetShares(node, partition, ledger);
}

/** Applies a new route, a boost or another node's report. */
export function applyMessage(node: NodeLedger, from: string, message: DynamoMessage): void {
  const { state, clock } = node.view;
  if (message.kind === "route-changed") applyRoute(node, message.route);
  if (message.kind === "split-count")
    applySplitCount(node, message.partition, message.table, message.splits);
  if (message.kind === "node-room") {
    const replicated = message.led - (node.peers.get(from)?.led ?? 0);
    if (replicated > 0 && node.capacity !== undefined)
      addToReferenceBucket(node.capacity.write, -replicated, clock);
    node.peers.set(from, message);
  }
  if (message.kind !== "capacity-set") return;
  // Adaptive capacity has boosted shares, or lowered its boosts.
  for (const { partition, direction, rate } of message.allocations) {
    const table = getPartitionRoute(state, partition)?.table;
    if (table === undefined || !hostsPartition(state, partition)) continue;
    const share = Math.min(rate, getPartitionLimit(node, direction));
    changeShare(getPartitionLedger(node, partition, table)[direction], share, clock);
  }
}
