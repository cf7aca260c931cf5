import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import type { StreamRecord } from "../../../../sim/systems/dynamodb/streams/messages.ts";
import type { PartitionShards } from "../../../../sim/systems/dynamodb/streams/shards.ts";
import { streamServer } from "../../../../sim/systems/dynamodb/streams/stream-server.ts";
import { defineInvariant, findFirstError } from "../../../contracts/invariant.ts";
import type { World } from "../../../contracts/property.ts";
import { withStream } from "../groups/replica-filters.ts";
import {
  commitSteps,
  isItemRecord,
  type LogCursors,
  readNewlyCommitted,
} from "../recorders/committed-records.ts";
import { readInitialItems } from "../recorders/initial-items.ts";

/**
 * Compares the committed log with the stream shards, record by record. It determines independently,
 * from earlier committed writes, whether a write changed its item. A stream server's
 * `shardsByPartition` map each partition to its shards.
 */
export const streamHasEachChangeOnce = defineInvariant({
  name: "stream-has-each-change-once",
  label: "stream has each change once",
  aspect: "consistency",
  violation: "stream does not match the table's changes",
  statement:
    "A partition's stream contains every committed change exactly once, in order, and nothing else.",
  source: "developer guide, Streams (exactly once, in the order of modification); claim S1",
  watches: [replica, streamServer],
  subscriptions: [
    commitSteps,
    subscribe(streamServer, { receives: ["stream-append", "shard-copy"] }),
  ],
  appliesTo: (first) => withStream(first) || first.by(streamServer) !== undefined,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const cursors: LogCursors = new Map();
    const partitions = new Map<string, Partition>();
    /** The last committed value of each item, serialized. */
    const items = new Map<string, string>();
    const initialized = new Set<string>();
    const checkNewRecords = (
      server: string,
      { partition: name, shards }: PartitionShards,
    ): string | undefined => {
      const partition = getPartition(partitions, name);
      const compared = partition.publishedCounts.get(server) ?? 0;
      let offset = 0;
      for (const { records } of shards) {
        // Skip the records that were already compared.
        for (let at = Math.max(0, compared - offset); at < records.length; at += 1) {
          const reason = findMismatch(name, records[at]!, partition.changes[offset + at]);
          if (reason !== undefined) return reason;
          count();
        }
        offset += records.length;
      }
      partition.publishedCounts.set(server, offset);
      return undefined;
    };
    return {
      afterStep(step) {
        const replicaStep = step.by(replica);
        if (replicaStep !== undefined) {
          if (replicaStep.event === undefined)
            recordInitialItems(initialized, items, replicaStep.actor.state);
          recordCommitted(cursors, partitions, items, replicaStep.actor.state);
          return undefined;
        }
        const serverStep = step.by(streamServer);
        if (serverStep === undefined) return undefined;
        const { event, actor } = serverStep;
        const checkCopy = (copy: PartitionShards) => checkNewRecords(actor.address, copy);
        if (event === undefined) {
          // A crashed server keeps only what was on its disk.
          for (const [name, { publishedCounts }] of partitions)
            if (!actor.state.shardsByPartition.has(name)) publishedCounts.delete(actor.address);
          return findFirstError(actor.state.shardsByPartition.values(), checkCopy);
        }
        const message = event.kind === "message" ? event.message : undefined;
        if (message?.kind !== "stream-append" && message?.kind !== "shard-copy") return undefined;
        const copy = actor.state.shardsByPartition.get(message.partition);
        return copy && checkCopy(copy);
      },
      atEnd(stoppedEarly) {
        if (stoppedEarly || world.instancesOf(streamServer).length === 0) return undefined;
        for (const [name, partition] of partitions) {
          const { changes, isEnabled } = partition;
          const publishedCount = countPublished(partition);
          if (isEnabled && publishedCount < changes.length && !hasLostLog(world, name)) {
            const { sequence, key } = changes[publishedCount]!;
            return `the stream of ${name} is missing ${counted(changes.length - publishedCount, "change")}; the first is sequence number ${sequence}, for ${key}`;
          }
        }
        return undefined;
      },
    };
  },
});

/** A replica that lost its disk needs all others to recover, so with two, no leader can publish. */
const hasLostLog = (world: World, partition: string): boolean =>
  world
    .instancesOf(replica)
    .filter(({ state }) => state.setup.partition === partition && state.role === "recovering")
    .length > 1;

/** A change that the stream should hold. */
type Change = Pick<StreamRecord, "sequence" | "key" | "event">;

interface Partition {
  /** The committed changes that the partition's stream should contain, in order. */
  readonly changes: Change[];
  /** The number of these changes that each server's shards contain. */
  readonly publishedCounts: Map<string, number>;
  /** Whether the table's stream is enabled. Undefined until the first commit. */
  isEnabled?: boolean;
}

const countPublished = ({ publishedCounts }: Partition): number =>
  Math.max(0, ...publishedCounts.values());

function getPartition(partitions: Map<string, Partition>, name: string): Partition {
  const known = partitions.get(name);
  if (known !== undefined) return known;
  const created: Partition = { changes: [], publishedCounts: new Map() };
  partitions.set(name, created);
  return created;
}

function recordCommitted(
  cursors: LogCursors,
  partitions: Map<string, Partition>,
  items: Map<string, string>,
  state: Readonly<ReplicaState>,
): void {
  const { derived: derivedData, helpers: derivedDataServers, table, partition = "" } = state.setup;
  if (derivedData?.table.stream === undefined && derivedDataServers === undefined) return;
  const records = readNewlyCommitted(cursors, state);
  if (records.length === 0) return;
  const known = getPartition(partitions, partition);
  // After an UpdateTable (`tableIs` is set), a "table" record in the log enables the stream.
  known.isEnabled ??= derivedData?.table.stream !== undefined && state.tableIs === undefined;
  for (const record of records) {
    if (record.order?.kind === "table") {
      setStreamEnabled(known, record.order.spec.stream !== undefined);
    }
    const change = deriveChange(items, `${table} ${record.key}`, record);
    if (change !== undefined && known.isEnabled) known.changes.push(change);
  }
}

function recordInitialItems(
  initialized: Set<string>,
  items: Map<string, string>,
  state: Readonly<ReplicaState>,
): void {
  if (state.setup.derived?.table.stream === undefined) return;
  for (const [name, item] of readInitialItems(initialized, state)) {
    const itemText = serializeItem(item);
    if (itemText !== undefined) items.set(name, itemText);
  }
}

/**
 * Turns a partition's stream on or off. Turning it on drops the changes that had not reached the
 * stream when it was disabled, because they are never published.
 */
function setStreamEnabled(partition: Partition, isEnabled: boolean): void {
  if (isEnabled && !partition.isEnabled) partition.changes.length = countPublished(partition);
  partition.isEnabled = isEnabled;
}

/** Returns the change that a committed record makes to its item, if any, and updates `items`. */
function deriveChange(
  items: Map<string, string>,
  name: string,
  record: LogRecord,
): Change | undefined {
  const { lsn: sequence, key } = record;
  if (!isItemRecord(record)) return undefined;
  const before = items.get(name);
  const after = serializeItem(record);
  if (before === after) return undefined;
  if (after === undefined) items.delete(name);
  else items.set(name, after);
  const event = before === undefined ? "INSERT" : after === undefined ? "REMOVE" : "MODIFY";
  return { sequence, key, event };
}

/** Serializes an item so that equal items give equal strings. Returns undefined for no item. */
function serializeItem({
  value,
  bytes,
  extras,
}: Pick<LogRecord, "value" | "bytes" | "extras">): string | undefined {
  if (value === undefined) return undefined;
  return JSON.stringify([value, bytes, Object.entries(extras?.attributes ?? {}).sort(byName)]);
}

const byName = ([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number =>
  left < right ? -1 : left > right ? 1 : 0;

function findMismatch(
  partition: string,
  { sequence, key, event }: StreamRecord,
  change: Change | undefined,
): string | undefined {
  const description = `the stream of ${partition} has ${event} of ${key} at sequence number ${sequence}`;
  if (change === undefined) return `${description}, which matches no committed change`;
  if (change.sequence !== sequence || change.key !== key || change.event !== event) {
    return `${description}, expected ${change.event} of ${change.key} at ${change.sequence}`;
  }
  return undefined;
}
