/** The provisioned capacity that a plan is billed for, as simulated and over the first month. */

import type { BilledCapacity, UnitRates, Usage } from "../../../properties/results/bills.ts";
import { computeBilledCapacity } from "../../../properties/systems/dynamodb/billing/capacity.ts";
import { secondsPerMonth } from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { advanceControl, type CapacityControl, createCapacityControl } from "./capacity-changes.ts";
import { roundRate } from "./limits.ts";
import { computeReadGrowth, type ReadGrowth } from "./read-growth.ts";
import type { PlanState } from "./setup.ts";
import type { Throughput } from "./throughput.ts";
import { sumBy, toMicroseconds } from "./timeline.ts";
import { countBilledRegions } from "./usage.ts";

/**
 * Returns the billed capacity as simulated, over the first month, and as `sufficient` to avoid
 * throttling: the month's capacity, raised to the busiest minute's demand wherever it is too low.
 * `writtenShare` is the largest share of the requested writes that the month's capacity can serve.
 *
 * @param expiries the write units per second that replicated TTL deletions add to each resource
 */
export function computeCapacities(state: PlanState, length: number, expiries: readonly number[]) {
  const { controls, recorders } = state;
  const listPeaks = (peak: "peakConsumed" | "peakRequested", ttlRate: readonly number[]) =>
    recorders.map(({ read, write }, position) => ({
      read: roundRate(read[peak]),
      write: roundRate(write[peak] + (ttlRate[position] ?? 0)),
    }));
  const consumed = listPeaks("peakConsumed", []);
  const growths = controls.map(({ resource: { kind, read } }) =>
    read.requested === 0
      ? undefined
      : computeReadGrowth(state, length, (costs) => (kind === "gsi" ? costs.gsiRead : costs.read)),
  );
  const planned = listPeaks("peakRequested", expiries);
  const requested = planned.map(({ read, write }, at) => {
    const growth = growths[at];
    const grown = growth ? roundRate(growth.max * findBusiestReads(state, at, length)) : 0;
    return { read: Math.max(read, grown), write };
  });
  const settled = settleAutoScaling(state, length, expiries, growths);
  const simulated = controls.map((each, at) => billResource(each, consumed[at]!, length));
  const steady = controls.map((each, at) => ({
    ...billResource(each, requested[at]!, length),
    ...settled?.[at],
  }));
  const isOutgrown = (at: number): boolean => {
    const { resource, read: scaling } = controls[at]!;
    const highestMean = ((growths[at]?.max ?? 0) * resource.read.requested) / length;
    return roundRate(highestMean) > (scaling?.policy.most ?? steady[at]!.read);
  };
  const sufficient = steady.map((capacity, at) => {
    const raise = (direction: keyof UnitRates, ttlRate: number): number => {
      const { throttleEvents, requested: units } = controls[at]!.resource[direction];
      const isShort =
        throttleEvents >= 0.5 ||
        roundRate(units / length + ttlRate) > capacity[direction] ||
        (direction === "read" && isOutgrown(at));
      return Math.max(capacity[direction], isShort ? Math.ceil(requested[at]![direction]) : 0);
    };
    return { ...capacity, read: raise("read", 0), write: raise("write", expiries[at]!) };
  });
  // A GSI that lacks capacity throttles the table's writes too.
  const writtenShares = controls.map(({ resource: { write } }, at) =>
    write.requested === 0 ? 1 : steady[at]!.write / roundRate(write.requested / length),
  );
  const sum = (each: readonly BilledCapacity[]) => sumOverRegions(state, each, length);
  const growingReads: Usage["growingReads"] = controls.flatMap(
    ({ resource: { name, kind } }, at) =>
      growths[at] && growths[at].max > minReportedGrowth
        ? { of: name, kind, peak: requested[at]!.read, exceedsCapacity: isOutgrown(at) }
        : [],
  );
  return {
    capacity: sum(simulated),
    steadyCapacity: sum(steady),
    sufficient: sum(sufficient),
    writtenShare: Math.min(1, ...writtenShares),
    ...(growingReads.length > 0 && { growingReads }),
  };
}

/** Less growth is priced too, but is within the precision of a plan. */
const minReportedGrowth = 1.02;

const repeatReads = ({ traffic, controls }: PlanState, position: number) => {
  const { ends, read, gsiReads } = traffic.timeline;
  const { requested } = controls[position]!.resource.read;
  return repeatDemand(ends, gsiReads?.[position - 1] ?? read, requested, 0);
};

/** Returns the units per second in a resource's busiest minute, if every read has the mean cost. */
function findBusiestReads(state: PlanState, position: number, length: number): number {
  const takeDemand = repeatReads(state, position);
  const minute = Math.min(60, length);
  let peak = 0;
  for (let end = minute; end < length + minute; end += minute)
    peak = Math.max(peak, takeDemand(end) / minute);
  return peak;
}

const billResource = (
  { resource: { spec }, applied }: CapacityControl,
  peak: UnitRates,
  length: number,
): BilledCapacity =>
  computeBilledCapacity(new Map([[spec.name, spec]]), new Map([[spec.name, peak]]), {
    changes: applied,
    length: toMicroseconds(length),
  });

/** Every Region has the first one's write capacity. A Region without clients needs no reads. */
function sumOverRegions(
  state: PlanState,
  capacities: readonly BilledCapacity[],
  length: number,
): BilledCapacity {
  const regions = countBilledRegions(state);
  const read = sumBy(capacities, (each) => each.read);
  const otherRead = state.input.table.everywhere
    ? read
    : sumBy(
        regions === 1 ? [] : state.controls,
        (each) => each.read?.policy.least ?? billResource(each, { read: 0, write: 0 }, length).read,
      );
  return {
    read: roundRate(read + (regions - 1) * otherRead),
    write: roundRate(regions * sumBy(capacities, (each) => each.write)),
    basis: capacities[0]!.basis,
    ...(state.controls.some((it) => it.read ?? it.write ?? it.applied[0]) && { isMean: true }),
  };
}

/** Auto scaling settles within a day, and its limit on decreases is daily. */
const periodsPerDay = 1_440;

/**
 * Returns the mean capacity of each resource after the requested traffic has repeated for a day, or
 * over the following month if its reads grow. Only the alarms and the table's token buckets are
 * simulated. Returns undefined if the plan itself shows the steady state.
 */
function settleAutoScaling(
  state: PlanState,
  length: number,
  expiries: readonly number[],
  growths: readonly (ReadGrowth | undefined)[],
): readonly UnitRates[] | undefined {
  const { controls, input, traffic, context } = state;
  const grows = controls.some(({ read }, position) => read && growths[position]);
  const { table } = input;
  const step = input.config.scalingPeriod / 1e6;
  const day = periodsPerDay * step;
  const isRepresentative = length >= day || traffic.timeline.ends.length === 1;
  if (
    !controls.some(({ read, write }) => read ?? write) ||
    table.updates !== undefined ||
    (table.start !== "new" && isRepresentative && expiries[0] === 0 && !grows)
  ) {
    return undefined;
  }
  const config = { ...input.config, splitting: false };
  const copies = controls.map(({ resource }) => {
    const copy = (throughput: Throughput) => ({ ...throughput, consumed: 0, capacity: 0 });
    return createCapacityControl(
      { ...resource, read: copy(resource.read), write: copy(resource.write) },
      [],
    );
  });
  const { ends, write } = traffic.timeline;
  const buckets = copies.flatMap(({ resource }, position) => {
    const takeReads = repeatReads(state, position);
    const growth = grows ? growths[position] : undefined;
    const readDemand = (time: number) =>
      takeReads(time) * (growth?.at(Math.max(0, time - day)) ?? 1);
    const writeDemand = repeatDemand(ends, write, resource.write.requested, expiries[position]!);
    return [
      { throughput: resource.read, takeDemand: readDemand },
      { throughput: resource.write, takeDemand: writeDemand },
    ];
  });
  // The first day lets auto scaling settle. The repetitions after it are measured.
  const end = day + (grows ? secondsPerMonth : Math.ceil(day / length) * length);
  for (let now = 0; now < end;) {
    for (const each of copies) {
      if (each.nextEventTime <= now) advanceControl(each, copies, now, config, context.random);
    }
    let next = now < day ? day : end;
    for (const each of copies) next = Math.min(next, Math.max(each.nextEventTime, now + 1e-3));
    for (const { throughput, takeDemand } of buckets) {
      const refill = throughput.rate * (next - now);
      const available = throughput.tokens + refill;
      const consumed = Math.min(available, takeDemand(next));
      throughput.consumed += consumed;
      throughput.tokens = Math.min(throughput.bucketSize, available - consumed);
      if (now >= day) throughput.capacity += refill;
    }
    now = next;
  }
  return copies.map(({ resource: { read, write } }) => ({
    read: read.capacity / (end - day),
    write: write.capacity / (end - day),
  }));
}

/**
 * Returns a function that advances to a given time, and returns the units that were requested since
 * its last call.
 *
 * @param units the demand of one repetition, which is distributed like `rates`
 * @param ttlRate a constant demand, in units per second
 */
function repeatDemand(
  ends: ArrayLike<number>,
  rates: ArrayLike<number>,
  units: number,
  ttlRate: number,
) {
  const totals = new Float64Array(ends.length);
  for (let at = 0; at < ends.length; at += 1) {
    totals[at] = (totals[at - 1] ?? 0) + rates[at]! * (ends[at]! - (ends[at - 1] ?? 0));
  }
  const [length, total] = [ends[ends.length - 1]!, totals[ends.length - 1]!];
  let [at, unitsSoFar] = [0, 0];
  return (time: number): number => {
    const repeats = Math.floor(time / length);
    const offset = time - repeats * length;
    if (at > 0 && offset < ends[at - 1]!) at = 0;
    while (at < ends.length - 1 && offset > ends[at]!) at += 1;
    const share =
      total === 0 ? offset / length : (totals[at]! - rates[at]! * (ends[at]! - offset)) / total;
    const before = unitsSoFar;
    unitsSoFar = units * (repeats + share) + ttlRate * time;
    return unitsSoFar - before;
  };
}
