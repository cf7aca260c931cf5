/** Request rates over time. Within the plan, times are in seconds and rates are per second. */

import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";

/** Consecutive segments with constant rates. */
export interface Timeline {
  /** The end of each segment. The last one is the end of the workload. */
  readonly ends: ArrayLike<number>;
  /** Requests per second. */
  readonly read: ArrayLike<number>;
  readonly write: ArrayLike<number>;
  /** The cost of each segment's requests relative to the mean. Absent if it does not vary. */
  readonly readSize?: ArrayLike<number>;
  readonly writeSize?: ArrayLike<number>;
  /** The measured read requests per second of each GSI that has any. They add to `read`. */
  readonly gsiReads?: readonly (ArrayLike<number> | undefined)[];
  /** The measured writes of each index, which replace those that follow from the workload. */
  readonly indexWrites?: readonly (MeasuredIndexWrites | undefined)[];
  /** The part of `read` and `write` that each tenant sends. Only their proportions count. */
  readonly tenantRates?: readonly Pick<Timeline, "read" | "write">[];
}

export const listTenantRates = ({ tenantRates }: Timeline, segment: number) =>
  tenantRates?.map(({ read, write }) => ({ read: read[segment] ?? 0, write: write[segment] ?? 0 }));

interface MeasuredIndexWrites {
  /** The units per write to the table, in each segment. */
  readonly units: ArrayLike<number>;
  readonly unitsPerEntry: number;
}

/** A time step, which starts at `now` and lasts `step` seconds. */
export interface TimeStep {
  now: number;
  step: number;
  readonly config: Config;
}

export type ByDirection = { readonly read: number; readonly write: number };

export const toMicroseconds = (seconds: number): number => Math.round(seconds * 1e6);

export const workersError =
  "a plan needs a request rate, which workers do not have: give --rate, such as the rate that a run measures";

/** @param perArrival the number of requests that one arrival causes */
export function buildRateTimeline(
  { arrivals }: DrawnWorkload,
  length: number,
  perArrival: ByDirection,
): Timeline {
  if (arrivals.kind === "closed") throw new RangeError(workersError);
  const { perSecond, rates = [] } = arrivals;
  const steps = [...(rates[0]?.from === 0 ? [] : [{ from: 0, perSecond }]), ...rates].filter(
    ({ from }) => from < length,
  );
  const rateList = new Float64Array(steps.map((step) => step.perSecond));
  return {
    ends: new Float64Array(steps.map((_, index) => (steps[index + 1]?.from ?? length) / 1e6)),
    read: rateList.map((rate) => rate * perArrival.read),
    write: rateList.map((rate) => rate * perArrival.write),
  };
}

export function findMax(values: ArrayLike<number>): number {
  let max = 0;
  for (let index = 0; index < values.length; index += 1) max = Math.max(max, values[index]!);
  return max;
}

export const sumBy = <Item>(items: readonly Item[], select: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + select(item), 0);
