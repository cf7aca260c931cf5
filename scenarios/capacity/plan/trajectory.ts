/** Records the running totals of a plan, from which the metrics of a run of any length follow. */

import type { Flow } from "./flows.ts";
import { countActiveQueues, type PlanState } from "./setup.ts";
import type { Shortage } from "./shortages.ts";
import { sumBy } from "./timeline.ts";

/** Each list has one value for each of the `times` of its trajectory. */
export type RequestTotals = Readonly<Record<"requests" | "failed" | "throttled", number[]>>;
export type QueueTotals = Readonly<Record<"arrived" | "backlog", number[]>>;

const createRequestTotals = (): RequestTotals => ({ requests: [0], failed: [0], throttled: [0] });
const createQueueTotals = (): QueueTotals => ({ arrived: [0], backlog: [0] });

export class Trajectory {
  /** In seconds. */
  readonly times = [0];
  readonly read = createRequestTotals();
  readonly write = createRequestTotals();
  readonly throttledByGsi = [0];
  readonly indexes: QueueTotals[] = [];
  /** The entries in the longest queue from one partition to one GSI. */
  readonly longestIndexQueue = [0];
  /** One for each consumer. `age` is the highest age of an unprocessed record so far, in seconds. */
  readonly streams: (QueueTotals & Readonly<Record<"age" | "discarded", number[]>>)[] = [];
  shortages: readonly Shortage[] = [];
  private servedWrites = 0;

  record(state: PlanState): void {
    const { context, reads, gsiReads, writes, stream } = state;
    this.times.push(context.now + context.step);
    recordRequests(this.read, [reads, ...gsiReads]);
    recordRequests(this.write, [writes]);
    let throttledByGsi = 0;
    let maxBacklog = 0;
    for (let position = 0; position < writes.gsis.length; position += 1) {
      const gsi = writes.gsis[position]!;
      this.indexes[position] ??= createQueueTotals();
      const { arrived, backlog } = this.indexes[position]!;
      const entries = (writes.served - this.servedWrites) * context.costs.indexEntries[gsi.index]!;
      arrived.push(arrived.at(-1)! + entries);
      backlog.push(gsi.backlog);
      maxBacklog = Math.max(maxBacklog, gsi.backlog);
      throttledByGsi += gsi.write.throttleEvents;
    }
    this.servedWrites = writes.served;
    this.throttledByGsi.push(throttledByGsi);
    this.longestIndexQueue.push(maxBacklog && maxBacklog / countActiveQueues(writes.resource));
    for (const [position, consumer] of stream?.consumers.entries() ?? []) {
      this.streams[position] ??= { ...createQueueTotals(), age: [0], discarded: [0] };
      const { arrived, backlog, age, discarded } = this.streams[position]!;
      arrived.push(consumer.records);
      backlog.push(consumer.backlog);
      age.push(consumer.maxAge);
      discarded.push(consumer.discarded);
    }
  }

  /** Returns the value of one of its lists at a time. */
  getValue(values: readonly number[], time: number): number {
    return interpolate(this.times, values, time);
  }

  /** Returns when a total reaches a value, or the end of the plan if it never does. */
  findTime(totals: readonly number[], value: number): number {
    return interpolate(totals, this.times, value);
  }
}

function recordRequests(totals: RequestTotals, flows: readonly Flow[]): void {
  totals.requests.push(sumBy(flows, (flow) => flow.requests));
  totals.failed.push(sumBy(flows, (flow) => flow.failed));
  totals.throttled.push(sumBy(flows, (flow) => flow.throttled));
}

/** @param inputs in ascending order */
function interpolate(inputs: readonly number[], outputs: readonly number[], input: number): number {
  let [low, high] = [0, inputs.length - 1];
  if (input <= inputs[low]!) return outputs[low]!;
  if (input > inputs[high]!) return outputs[high]!;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (inputs[middle]! < input) low = middle;
    else high = middle;
  }
  const fraction = (input - inputs[low]!) / (inputs[high]! - inputs[low]!);
  return outputs[low]! + fraction * (outputs[high]! - outputs[low]!);
}
