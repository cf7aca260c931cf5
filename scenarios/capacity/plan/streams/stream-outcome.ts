/** Decides whether the consumers of a plan keep up, or whether the table file leaves that open. */

import type { CapacityPlan, StreamBacklog } from "../../../../properties/capacity/capacity-plan.ts";
import { findExceededTimeout } from "../../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import type { TableNote } from "../../../engine/table-note.ts";
import { isConsumerNote } from "../../../engine/unresolved-values.ts";
import type { PlanState } from "../setup.ts";
import type { Shortage } from "../shortages.ts";
import { toMicroseconds } from "../timeline.ts";
import {
  type ConsumerBacklog,
  computeLaneRate,
  computeReaderWait,
  findWorst,
} from "./stream-backlog.ts";

/** The limits on the writes to one shard (Kinesis Data Streams developer guide). */
const kinesisShard = { records: 1_000, bytes: 1_048_576 };

/** These options do not change how many records a consumer can process. */
const neutralOptions: readonly TableNote["option"][] = ["window", "retries"];

/**
 * Also returns the shortages without those of the consumers whose outcome is in doubt.
 *
 * @param planWithStream plans the same workload as if the table surely had a stream
 */
export function describeStreamOutcome(
  state: PlanState,
  shortages: readonly Shortage[],
  planWithStream: () => CapacityPlan,
): Pick<CapacityPlan, "stream" | "missingConsumers"> & { readonly shortages: readonly Shortage[] } {
  const { stream, input, writes } = state;
  const notes = writes.requests > 0 ? (input.table.noteDetails ?? []) : [];
  const consumers = stream?.consumers ?? [];
  const getConsumer = ({ consumer }: Shortage) => consumer && consumers[consumer.position];
  const overloaded = shortages.flatMap((each) => getConsumer(each) ?? []);
  const stuck = [...overloaded, ...consumers.filter(({ drainTime }) => drainTime === Infinity)];
  const late = [...stuck, ...consumers.filter(hasLostRecords)];
  const listDoubts = (consumer: ConsumerBacklog) =>
    notes.filter(
      (note) =>
        note.subject === consumer.spec.name &&
        isConsumerNote(note) &&
        canDecide(note, consumer, late.includes(consumer), state),
    );
  const ofStream = notes.filter(({ missing, decides }) => missing && decides?.includes("stream"));
  const isStreamInDoubt = () => {
    const plan = planWithStream();
    return plan.missingConsumers !== undefined || plan.stream?.fallsBehindAt !== undefined;
  };
  // One consumer that surely falls behind decides the answer.
  const isSure = (each: ConsumerBacklog) => ofStream.length === 0 && listDoubts(each).length === 0;
  const surelyLate = late.find(isSure);
  const doubts = surelyLate
    ? []
    : [
        ...notes.filter(({ decides }) => decides?.includes("readers")),
        ...consumers.flatMap(listDoubts),
        ...(ofStream.length > 0 && isStreamInDoubt() ? ofStream : []),
      ];
  const worst = surelyLate ?? late[0];
  const shard = worst && shortages.find((each) => getConsumer(each) === worst);
  return {
    shortages: shortages.filter((each) => !each.consumer || isSure(getConsumer(each)!)),
    ...(stream && { stream: describeBacklog(state, worst, stuck.includes(worst!), shard) }),
    ...(doubts.length > 0 && { missingConsumers: [...new Set(doubts.map((it) => it.missing!))] }),
  };
}

const hasLostRecords = ({ expired, discarded }: ConsumerBacklog) => expired + discarded >= 0.5;

/** True if the value that the note is about could reverse the consumer's outcome. */
function canDecide(
  { decides = [], option, limit }: TableNote,
  { spec, peakDemand }: ConsumerBacklog,
  isLate: boolean,
  { stream, resources, input: { config } }: PlanState,
): boolean {
  const { initialPartitions, partitions } = resources[0]!;
  const laneRate = computeLaneRate(spec, stream!, config);
  if (decides.includes("concurrency")) {
    const calls = limit ?? 1;
    const lanes = partitions.write.length * (spec.parallel ?? 1);
    return !isLate && calls < lanes && peakDemand > calls * laneRate;
  }
  if (decides.includes("shards")) {
    if (isLate) return (limit ?? Infinity) > initialPartitions;
    // With fewer shards than partitions, one of them may get nearly all records.
    const shardRate = Math.min(kinesisShard.records, kinesisShard.bytes / stream!.recordBytes);
    const isOverloaded = peakDemand > laneRate || stream!.peakDemand > shardRate;
    return (limit ?? 1) < partitions.write.length && isOverloaded;
  }
  if (option === "timeout") return config.consumerProcessingTime > spec.timeout!;
  // An unresolved option is simulated with its slowest value.
  return isLate && !neutralOptions.includes(option);
}

function describeBacklog(
  { stream, backlogs, input, traffic: { timeline } }: PlanState,
  late: ConsumerBacklog | undefined,
  isStuck: boolean,
  shard: Shortage | undefined,
): StreamBacklog {
  const { records, consumers } = stream!;
  // The consumers go on after a load has ended.
  const getDrainTime = ({ drainTime }: ConsumerBacklog) =>
    input.lastingWindow === undefined && drainTime < Infinity ? drainTime : 0;
  const getAge = (each: ConsumerBacklog) => Math.max(each.maxAge, getDrainTime(each));
  const slowest = consumers.reduce((max, each) => (getAge(each) > getAge(max) ? each : max));
  const discarded = Math.round(findWorst(stream, "discarded"));
  const readerWait = computeReaderWait(stream!, input.config);
  const shown =
    late ?? consumers.filter((it) => it.delay).sort((one, other) => getAge(other) - getAge(one))[0];
  const delay = isStuck ? undefined : shown?.delay;
  const drainTime = shown && getDrainTime(shown);
  const until = delay?.until ?? (drainTime && timeline.ends[timeline.ends.length - 1]! + drainTime);
  const exceededTimeout = late && findExceededTimeout(late.spec, input.config);
  return {
    records: Math.round(records),
    backlog: backlogs,
    maxAge: toMicroseconds(getAge(slowest)) + readerWait,
    ...(readerWait > 0 && { readerWait }),
    expired: Math.round(findWorst(stream, "expired")),
    ...(discarded > 0 && { discarded }),
    ...(late && { fallsBehindAt: toMicroseconds(late.losingSince ?? late.behindSince ?? 0) }),
    ...(late && !isStuck && { catchesUp: true }),
    ...(isStuck &&
      (shard ?? exceededTimeout) && {
        worstShard: {
          demand: shard?.demand ?? late!.peakDemand,
          supply: shard?.supply ?? 0,
          ...(exceededTimeout && { exceededTimeout }),
        },
      }),
    ...(delay && {
      delay: { from: toMicroseconds(delay.from), ...(until && { until: toMicroseconds(until) }) },
    }),
    ...(shown && consumers.length > 1 && { consumer: shown.spec.name }),
  };
}
