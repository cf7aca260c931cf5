/** Metrics of stream consumers: lag, duplicate processing and out-of-order processing. */

import type { Observer, Step, World } from "../../../../sim/kernel/observer.ts";
import type { Address, AnyMessage } from "../../../../sim/kernel/role.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { routeLabels } from "../../../../sim/parts/items/stream-vocabulary.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import { isIdempotent } from "../../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import {
  type ConsumerState,
  isEventSource,
} from "../../../../sim/systems/dynamodb/streams/consumer/state.ts";
import type { StreamApplied, StreamCall } from "../../../../sim/systems/dynamodb/streams/facts.ts";
import { parseShardPartition } from "../../../../sim/systems/dynamodb/streams/shard-placement.ts";
import type { PermanentFaults } from "../../../contracts/guarantee.ts";
import { leaveOpenIf } from "../../../metrics/bounds.ts";
import { LagSeries } from "../../../metrics/lag-series.ts";
import type { SystemFacts } from "../../../results/case-facts.ts";
import { type LagDistribution, summarizeLags } from "../../../results/lag-distribution.ts";
import type { Measure, Measures } from "../../../results/measure.ts";
import type { ConsumerFacts } from "../../../results/table-facts.ts";
import { listConsumers, listOpenCounts } from "../consumer-guarantees.ts";
import { compareWithTable } from "../finals/stream-consumers-match-tables.ts";
import { commitSteps } from "./committed-records.ts";
import { listUnprocessedRecords, measureStreamBacklog } from "./stream-backlog.ts";

export interface StreamRecorder {
  readonly observer: Observer;
  /** Returns no metrics if no stream was read. */
  measures(run: { readonly world: World }): Measures;
  facts(): SystemFacts;
  lags(): readonly LagDistribution[];
}

interface ConsumerHistory {
  /** Each entry has the form "<partition> <sequence>". */
  readonly applied: Set<string>;
  /** The sequence number of the newest change applied to each item. */
  readonly newest: Map<string, number>;
  /** The records that a call has run, in the form of `applied`. */
  readonly ran: Set<string>;
  /** Those that Lambda regards as done. */
  readonly processed: Set<string>;
  readonly lags: LagSeries;
  readonly counts: Record<"appliedTwice" | "outOfOrder" | "redelivered", number>;
}

/**
 * Records these metrics:
 * - `streamLagP50` and `streamLagP99`: the ms from a change's commit until a consumer applies it,
 * counted once per consumer. `streamLagMax` also covers the records that are still unprocessed.
 * The replicators of a global table count only if there is no other consumer, and never in the facts.
 * - `streamRecordsAppliedTwice`: records that were applied again.
 * - `streamRecordsRedelivered`: the times that a function ran a record again.
 * - `streamConsumersWrong`: the totals, archives and copies that differ from the table at the end.
 * - `streamRecordsOutOfOrder`: records first applied after a later change of the same item.
 * - the metrics of `measureStreamBacklog`, for records that the lag does not cover.
 * - `streamFunctionCalls`: invocations of consumer code, including retries.
 */
export function recordStreams(permanent?: PermanentFaults): StreamRecorder {
  /** When each position of a partition's log was first committed anywhere. */
  const commitTimes = new Map<string, SimTime[]>();
  const consumers = new Map<string, ConsumerHistory>();
  const lags = new LagSeries(permanent);
  const replicatorLags = new LagSeries(permanent);
  /** Maps each replicator to its name, which its standby shares. */
  const replicators = new Map<Address, string>();
  const counts = { applied: 0, throttled: 0, functionCalls: 0 };
  let consumerFacts: readonly ConsumerFacts[] = [];
  const getHistory = (from: string): ConsumerHistory => {
    const name = replicators.get(from as Address) ?? from;
    if (!consumers.has(name))
      consumers.set(name, {
        applied: new Set(),
        newest: new Map(),
        ran: new Set(),
        processed: new Set(),
        lags: new LagSeries(permanent),
        counts: { appliedTwice: 0, outOfOrder: 0, redelivered: 0 },
      });
    return consumers.get(name)!;
  };
  const apply = (from: Address, { shard, records }: StreamApplied, now: SimTime): void => {
    const consumer = getHistory(from);
    const partition = parseShardPartition(shard);
    const series = replicators.has(from) ? [replicatorLags] : [lags, consumer.lags];
    for (const { sequence, key } of records) {
      counts.applied += 1;
      const name = `${partition} ${sequence}`;
      if (consumer.applied.has(name)) {
        consumer.counts.appliedTwice += 1;
        continue;
      }
      consumer.applied.add(name);
      const newest = consumer.newest.get(key) ?? 0;
      if (sequence < newest) consumer.counts.outOfOrder += 1;
      else consumer.newest.set(key, sequence);
      const committed = commitTimes.get(partition)?.[sequence - 1];
      if (committed !== undefined) for (const each of series) each.add(committed, now);
    }
  };
  const countCall = (from: Address, { shard, records, processed }: StreamCall): void => {
    const consumer = getHistory(from);
    const partition = parseShardPartition(shard);
    for (const [index, { sequence }] of records.entries()) {
      const name = `${partition} ${sequence}`;
      if (consumer.ran.has(name)) consumer.counts.redelivered += 1;
      consumer.ran.add(name);
      if (index < processed) consumer.processed.add(name);
    }
  };
  const sum = (name: keyof ConsumerHistory["counts"]) =>
    [...consumers.values()].reduce((total, each) => total + each.counts[name], 0);
  return {
    observer: {
      watches: [replica, streamConsumer],
      subscriptions: [commitSteps],
      onStep(step, { now }) {
        if (isFunctionCall(step)) counts.functionCalls += 1;
        const consumer = step.by(streamConsumer)?.actor.state.setup;
        if (consumer?.replication) replicators.set(step.actor.address, consumer.spec.name);
        const state = step.by(replica)?.actor.state;
        if (state?.setup.derived?.table.stream === undefined) return;
        const { partition = "" } = state.setup;
        const times = commitTimes.get(partition) ?? [];
        commitTimes.set(partition, times);
        while (times.length < state.committed) times.push(now);
      },
      onNote(from, fact: AnyMessage, now) {
        if (fact.kind === "stream-applied") apply(from, fact as StreamApplied, now);
        else if (fact.kind === "stream-call") countCall(from, fact as StreamCall);
        else if (fact.kind === "stream-read-refused") counts.throttled += 1;
      },
    },
    measures({ world }) {
      const backlog = measureStreamBacklog(world, (consumer, partition, sequence) => {
        const committed = commitTimes.get(partition)?.[sequence - 1];
        if (committed === undefined) return undefined;
        for (const each of [lags, getHistory(consumer).lags])
          each.addPending(committed, world.now, false);
        return committed;
      });
      consumerFacts = listConsumers(world)
        .filter(({ setup }) => isEventSource(setup))
        .map((each) => describeConsumer(world, each, getHistory(each.self)));
      const repeats = { replayed: sum("appliedTwice"), misordered: sum("outOfOrder") };
      const totals = computeMetrics({ ...counts, ...repeats });
      const { streamLagMax: _, ...replicatorPercentiles } = replicatorLags.measure("streamLag");
      const all: Record<string, Measure> = {
        ...totals,
        ...(consumerFacts.length > 0 &&
          counts.functionCalls > 0 && {
            streamRecordsRedelivered: { value: sum("redelivered"), unit: "count" },
          }),
        ...replicatorPercentiles,
        ...lags.measure("streamLag"),
        ...backlog,
        ...(lags.wasHealed && {
          streamBacklogAtEnd: leaveOpenIf(
            true,
            backlog.streamBacklogAtEnd ?? { value: 0, unit: "count" },
          ),
          streamBacklogAgeAtEnd: leaveOpenIf(
            true,
            backlog.streamBacklogAgeAtEnd ?? { value: 0, unit: "ms" },
          ),
        }),
      };
      const wrong = backlog.streamBacklogAtEnd ? undefined : countWrongConsumers(world);
      if (wrong !== undefined) all.streamConsumersWrong = { value: wrong, unit: "count" };
      const behind = listConsumers(world).filter(
        (each) => backlog.streamBacklogAtEnd && listUnprocessedRecords(world, each).length > 0,
      );
      for (const name of behind.flatMap(listOpenCounts))
        all[name] = leaveOpenIf(true, all[name] ?? { value: 0, unit: "count" });
      return all;
    },
    facts: () => ({
      lags: lags.isEmpty ? [] : [{ kind: "stream", ...lags.summarize() }],
      consumers: consumerFacts,
    }),
    lags() {
      const summarize = (series: LagSeries) =>
        summarizeLags({ kind: "stream", timeline: series.toTimeline() }, series.values);
      const each = consumerFacts.flatMap(({ name }) =>
        summarize(getHistory(name).lags).map((lag) => ({ ...lag, consumer: name })),
      );
      return summarize(lags).map((all) => (each.length > 1 ? { ...all, consumers: each } : all));
    },
  };
}

/** Returns undefined if no consumer keeps a result that can be compared. */
function countWrongConsumers(world: World): number | undefined {
  const compared = listConsumers(world).flatMap(
    (each) => (isEventSource(each.setup) && compareWithTable(world, each)) || [],
  );
  return compared[0] && compared.filter(({ seen, expected }) => seen !== expected).length;
}

function describeConsumer(
  world: World,
  state: Readonly<ConsumerState>,
  { processed, lags, counts }: ConsumerHistory,
): ConsumerFacts {
  const {
    setup: { spec },
    skipped,
  } = state;
  const lag = lags.isEmpty ? undefined : lags.summarize();
  // No check compares such a consumer with its table, unless the scenario names one.
  const isExempt = !isIdempotent(spec) && listUnprocessedRecords(world, state).length === 0;
  const { seen, expected } = (isExempt && compareWithTable(world, state)) || {};
  return {
    name: spec.name,
    ...(spec.via && { route: routeLabels[spec.via] }),
    isIdempotent: isIdempotent(spec),
    processed: processed.size,
    ...counts,
    discarded: skipped.length,
    ...(lag && { lag }),
    ...(seen !== expected && { mismatch: `${seen}, expected ${expected}` }),
  };
}

/**
 * Whether a customer's consumer code finished or failed a batch in this step. Internal replicators
 * for global tables, which have `replication` set, do not count.
 */
function isFunctionCall(step: Step): boolean {
  const roleStep = step.by(streamConsumer);
  if (roleStep === undefined) return false;
  const { event, actor } = roleStep;
  if (event?.kind !== "timer" || actor.state.setup.replication !== undefined) return false;
  return event.timer.startsWith("work ") || event.timer.startsWith("lane-");
}

function computeMetrics({
  applied,
  replayed,
  misordered,
  throttled,
  functionCalls,
}: Readonly<Record<string, number>>): Measures {
  if (!applied && !throttled && !functionCalls) return {};
  const count = (value = 0): Measure => ({ value, unit: "count" });
  return {
    streamRecordsApplied: count(applied),
    streamFunctionCalls: count(functionCalls),
    streamRecordsAppliedTwice: count(replayed),
    streamRecordsOutOfOrder: count(misordered),
    streamReadsThrottled: count(throttled),
  };
}
