/** Finds the resources that cannot sustain the lasting rate of a plan's load. */

import type { Overload } from "../../../properties/results/case-facts.ts";
import { findExceededTimeout } from "../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import { roundRate } from "./limits.ts";
import type { Resource } from "./resource.ts";
import type { PlanState } from "./setup.ts";
import { type ConsumerBacklog, getShardRate } from "./streams/stream-backlog.ts";
import { getHighestRate, type Throughput } from "./throughput.ts";
import { findMax, sumBy } from "./timeline.ts";

export interface Shortage extends Overload {
  /** The requests per second that cause it. With fewer, its start depends more on chance. */
  readonly requestRate: number;
  /** It affects only the requests for the keys of one partition. */
  readonly isOfPartition?: boolean;
  /** The position of the consumer, and the share of its records that go to overloaded shards. */
  readonly consumer?: { readonly position: number; readonly laggingShare: number };
}

export const toOverload = (shortage: Shortage): Overload => {
  const { requestRate: _, isOfPartition: _partition, consumer: _consumer, ...overload } = shortage;
  return overload;
};

type Counter = Throughput | ConsumerBacklog;

const getTotal = (counter: Counter): number =>
  "requested" in counter ? counter.requested : counter.records;

/** Measures the demand on every resource over the `lastingWindow` of a load, or in its last step. */
export class LastingDemand {
  /** At most one for the reads and for the writes of each table and GSI, and for each consumer. */
  shortages: readonly Shortage[] = [];
  private readonly state: PlanState;
  private readonly window: number;
  private readonly from: number;
  private totalsBefore: ReadonlyMap<Counter, number> | undefined;

  constructor(state: PlanState) {
    const { ends } = state.traffic.timeline;
    const length = ends[ends.length - 1]!;
    this.state = state;
    this.window = Math.min(length, (state.input.lastingWindow ?? 0) / 1e6);
    this.from = length - this.window;
  }

  /** Call this after each step of the load. The retries that follow the last one have no demand. */
  record(isLast: boolean): void {
    const { context, resources, stream, input } = this.state;
    const elapsed = context.now + context.step - this.from;
    if (input.lastingWindow === undefined || (elapsed < 0 && !isLast)) return;
    const consumers = stream?.consumers ?? [];
    this.totalsBefore ??= new Map(
      [...resources.flatMap(({ read, write }) => [read, write]), ...consumers].map((each) => [
        each,
        getTotal(each) - each.lastDemand * elapsed,
      ]),
    );
    if (!isLast) return;
    const ofTables = resources.flatMap((resource) =>
      [resource.read, resource.write].flatMap((each) => this.findShortage(resource, each)),
    );
    this.shortages = [
      ...this.addThrottledShare(this.selectShortages(ofTables)),
      ...this.selectShortages(consumers.flatMap((each, at) => this.findSlowShard(each, at))),
    ];
  }

  /** Sorts the worst first. A measured rate is a sample, so an excess of 1% may be chance. */
  private selectShortages(candidates: readonly Shortage[]): readonly Shortage[] {
    const tolerance = this.state.input.isMeasured ? 1.01 : 1 + 1e-6;
    return candidates
      .filter(({ demand, supply }) => demand > tolerance * supply)
      .map((each) => ({ ...each, demand: roundRate(each.demand), supply: roundRate(each.supply) }))
      .sort((one, other) => one.supply / one.demand - other.supply / other.demand);
  }

  private getDemand(counter: Counter): number {
    return this.window > 0
      ? (getTotal(counter) - this.totalsBefore!.get(counter)!) / this.window
      : counter.lastDemand;
  }

  /** Returns the requests per second that the lasting demand on a table or GSI stands for. */
  private getRequestRate(throughput: Throughput): number {
    const { reads, gsiReads, writes } = this.state;
    const flow = [reads, ...gsiReads].find((each) => each.throughput === throughput) ?? writes;
    return (
      throughput.requested && (this.getDemand(throughput) * flow.requests) / throughput.requested
    );
  }

  /** A shortage that auto scaling, on-demand growth or a split can end does not last. */
  private findShortage(resource: Resource, throughput: Throughput): readonly Shortage[] {
    const { config, limits } = this.state.context;
    const { kind, name, partitions, hottest, spec } = resource;
    const { direction } = throughput;
    const reached = limits.find((it) => it.throughput === throughput && it.throttledAttempts > 0);
    const whole: Shortage = {
      kind,
      resource: `${kind === "gsi" ? "GSI" : "table"} ${name}`,
      unit: direction === "read" ? "RCU" : "WCU",
      demand: this.getDemand(throughput),
      supply: getHighestRate(throughput, spec, config),
      requestRate: this.getRequestRate(throughput),
      ...(reached && { throttlesAt: reached.from }),
    };
    const [busiest, key] = [partitions[direction][0]!, hottest[direction]];
    const hasFailedToSplit = busiest.busyUntil > this.from - 1e-6 && busiest.splitAt === Infinity;
    const share =
      hasFailedToSplit || !config.splitting
        ? busiest[direction]
        : key
          ? key[direction] / key.parts
          : 0;
    const ofPartition = {
      resource: `one partition of ${whole.resource}`,
      demand: whole.demand * share,
      supply: throughput.partitionLimit,
      requestRate: whole.requestRate * share,
      isOfPartition: true,
    };
    return this.selectShortages([whole, { ...whole, ...ofPartition }]).slice(0, 1);
  }

  private addThrottledShare(shortages: readonly Shortage[]): readonly Shortage[] {
    const { reads, gsiReads, writes, context } = this.state;
    const throttling = shortages.filter(
      ({ kind, unit }) => context.config.gsiBackPressure || kind === "table" || unit === "RCU",
    );
    const countFailed = (it: Shortage) => it.requestRate * (1 - it.supply / it.demand);
    // Every write passes the table and all of its GSIs, so only the tightest limit counts.
    const failed =
      sumBy(throttling, (it) => (it.unit === "RCU" ? countFailed(it) : 0)) +
      findMax(throttling.map((it) => (it.unit === "WCU" ? countFailed(it) : 0)));
    const total = sumBy([reads, ...gsiReads, writes], (it) => this.getRequestRate(it.throughput));
    const throttledShare = roundRate(Math.min(1, failed / total));
    return shortages.map((it) => (throttling.includes(it) ? { ...it, throttledShare } : it));
  }

  private findSlowShard(consumer: ConsumerBacklog, position: number): readonly Shortage[] {
    const { stream, resources, input } = this.state;
    const { spec, blockingKey } = consumer;
    const records = this.getDemand(consumer);
    const exceededTimeout = findExceededTimeout(spec, input.config);
    const shards = this.selectShortages(
      resources[0]!.partitions.write.map((partition) => ({
        kind: "consumer",
        resource: `the stream consumer${input.table.consumers?.length ? ` ${spec.name}` : ""}`,
        unit: "records/s",
        demand: records * partition.write,
        supply: getShardRate(stream!, consumer, partition, input.config),
        ...(exceededTimeout && { exceededTimeout }),
        requestRate:
          records * (partition.keys.find((it) => it.name === blockingKey) ?? partition).write,
      })),
    );
    const laggingShare = sumBy(shards, ({ demand }) => demand / records);
    return shards.slice(0, 1).map((each) => ({ ...each, consumer: { position, laggingShare } }));
  }
}
