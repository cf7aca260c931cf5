import type { Address } from "../../../../sim/kernel/role.ts";
import type { CassandraRecord } from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { type ClusterTracker, getTracker } from "../tracking/cluster-tracker.ts";

type LoggedBatch = Extract<CassandraRecord, { readonly kind: "logged" }>;

export const cassandraBatchesAreAtomic = defineInvariant({
  name: "cassandra-batches-are-atomic",
  label: "logged batches are atomic",
  aspect: "other",
  violation: "a logged batch was missing from the batch log",
  statement:
    "A logged batch is in the batch log from before its first write until all of its writes are on disk.",
  source: "Cassandra's manual, BATCH; BatchlogManager",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck: ({ world, count }) => new BatchLogChecker(getTracker(world), count),
});

/** A batch is named by its coordinator and the coordinator's call number. */
const getBatchName = ({ from, call }: LoggedBatch): string => `${from} ${call}`;

class BatchLogChecker {
  private readonly count: () => void;
  private readonly tracker: ClusterTracker;
  /** The batches that each node must still have in its log, by name. */
  private readonly logs = new Map<Address, Map<string, LoggedBatch>>();
  /** By node and batch name. */
  private readonly flushedWriteCounts = new Map<string, number>();

  constructor(tracker: ClusterTracker, count: () => void) {
    this.count = count;
    this.tracker = tracker;
  }

  afterStep(step: Step): string | undefined {
    const { tracker, logs } = this;
    const { event, actor } = tracker.observe(step);
    const { address, state } = actor;
    if (event === undefined) {
      if (tracker.hasLostData || !logs.has(address)) logs.set(address, new Map());
      for (const record of tracker.losses.unsynced)
        if (record.kind === "logged") logs.get(address)!.delete(getBatchName(record));
      return this.checkRemovals(state);
    }
    if (event.kind === "message") {
      const mayStartWrites = event.message.kind === "ask" || event.message.kind === "batch-logged";
      return mayStartWrites ? this.checkStart(state) : undefined;
    }
    if (event.kind === "timer")
      return event.timer === "replay-batches" ? this.checkRemovals(state) : undefined;
    if (event.kind !== "persisted") return undefined;
    const { record } = event;
    if (record.kind === "logged") {
      logs.get(address)!.set(getBatchName(record), record);
      this.flushedWriteCounts.set(`${address} ${getBatchName(record)}`, record.writes.length);
    }
    return record.kind === "unlogged" ? this.checkRemovals(state) : undefined;
  }

  private checkRemovals({ self, batchLog, setup }: NodeState): string | undefined {
    const { tracker } = this;
    const log = this.logs.get(self)!;
    for (const [name, { from, writes, at }] of log) {
      if (batchLog.has(name)) continue;
      log.delete(name);
      if (tracker.maxClock - at > setup.config.gcGrace) continue;
      this.count();
      const missing = writes.find(
        ({ key, row }) => !tracker.getLog(key).isOnAnyDisk(getLatestTimestamp(row)),
      );
      if (missing !== undefined)
        return `${self} removed a batch of ${from} from its log before any node had stored the write of ${missing.key}`;
    }
    return undefined;
  }

  private checkStart({ self, batches }: NodeState): string | undefined {
    for (const [call, { log: logNodes, parts: startedWrites, writes, replays }] of batches) {
      if (startedWrites.length === 0) continue;
      if (logNodes.length === 0 && replays === undefined)
        return `${self} began to apply a batch that no node had logged`;
      const lacking = logNodes.find(
        (address) => this.flushedWriteCounts.get(`${address} ${self} ${call}`) !== writes.length,
      );
      if (lacking !== undefined)
        return `${self} began to apply a batch before ${lacking} had logged all of it`;
    }
    return undefined;
  }
}
