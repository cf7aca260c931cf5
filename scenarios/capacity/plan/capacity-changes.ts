/** Changes a table's or GSI's capacity, by auto scaling and `--update-table`. `at` is in µs. */

import type { CapacityChange } from "../../../properties/systems/dynamodb/billing/capacity.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { countPartitionsNeeded } from "../../../sim/systems/dynamodb/admission/adaptive-share.ts";
import type { TableRates } from "../../../sim/systems/dynamodb/admission/messages.ts";
import { listScalingRequests } from "../../../sim/systems/dynamodb/auto-scaling/target-tracking.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import {
  type Decreases,
  getNextDecreaseTime,
  recordDecrease,
} from "../../../sim/systems/dynamodb/control-plane/decreases.ts";
import { findExceededQuota } from "../../../sim/systems/dynamodb/control-plane/quotas.ts";
import { type Alarm, createAlarm, evaluateAlarm, measurePeriod } from "./alarms.ts";
import { splitEvenly } from "./partitions.ts";
import { drawSplitTime, type Resource } from "./resource.ts";
import { setOnDemand, setProvisioned, type Throughput } from "./throughput.ts";
import { toMicroseconds } from "./timeline.ts";

const never = Number.POSITIVE_INFINITY;

/** The control plane's state for one table or GSI: its alarms, cooldowns and capacity changes. */
export interface CapacityControl {
  readonly resource: Resource;
  /** The accepted changes that have not taken effect, in time order. Times are in µs. */
  readonly pending: CapacityChange[];
  readonly applied: CapacityChange[];
  readonly read: Alarm | undefined;
  readonly write: Alarm | undefined;
  /** The number of periods that have been measured, and evaluated by the alarms. */
  measuredPeriods: number;
  evaluatedPeriods: number;
  /** When the scale-out cooldown and the daily limit on decreases allow the next change, in µs. */
  nextIncrease: number;
  nextDecrease: number;
  /** When the scale-in cooldown of each direction ends, in µs. */
  readonly cooldownEnds: { read: number; write: number };
  decreases: Decreases | undefined;
  /** The number of equal partitions that the capacity requires, and when they are ready, in µs. */
  partitions: number;
  splitAt: number;
  /** The time of the next event, in seconds. */
  nextEventTime: number;
}

export function createCapacityControl(
  resource: Resource,
  planned: readonly CapacityChange[],
): CapacityControl {
  const { capacity } = resource.spec;
  const createAlarmIfScaled = (throughput: Throughput): Alarm | undefined => {
    const policy =
      capacity.mode === "provisioned" ? capacity.scaling?.[throughput.direction] : undefined;
    return policy && createAlarm(policy, throughput);
  };
  return {
    resource,
    pending: [...planned],
    applied: [],
    read: createAlarmIfScaled(resource.read),
    write: createAlarmIfScaled(resource.write),
    measuredPeriods: 0,
    evaluatedPeriods: 0,
    nextIncrease: 0,
    nextDecrease: 0,
    cooldownEnds: { read: 0, write: 0 },
    decreases: undefined,
    partitions: resource.initialPartitions,
    splitAt: never,
    nextEventTime: 0,
  };
}

/** Handles the events that are due at `now`, and sets `nextEventTime`. */
export function advanceControl(
  control: CapacityControl,
  allControls: readonly CapacityControl[],
  now: number,
  config: Config,
  random: RandomStream,
): void {
  const at = toMicroseconds(now);
  const { scalingPeriod, alarmDelay } = config;
  let nextEventTime = never;
  if (control.read !== undefined || control.write !== undefined) {
    if (at >= (control.measuredPeriods + 1) * scalingPeriod) {
      control.measuredPeriods += 1;
      if (control.read) measurePeriod(control.read, scalingPeriod);
      if (control.write) measurePeriod(control.write, scalingPeriod);
    }
    if (at >= (control.evaluatedPeriods + 1) * scalingPeriod + alarmDelay) {
      control.evaluatedPeriods += 1;
      evaluateAlarms(control, allControls, at, config);
    }
    nextEventTime = Math.min(
      (control.measuredPeriods + 1) * scalingPeriod,
      (control.evaluatedPeriods + 1) * scalingPeriod + alarmDelay,
    );
  }
  while (control.pending.length > 0 && control.pending[0]!.at <= at) {
    applyChange(control, control.pending.shift()!, config, random);
  }
  if (at >= control.splitAt) {
    splitEvenly(control.resource.partitions, control.partitions);
    control.splitAt = never;
  }
  control.nextEventTime =
    Math.min(nextEventTime, control.pending[0]?.at ?? never, control.splitAt) / 1e6;
}

/** Reads and writes have separate policies, so a decrease that must wait delays no increase. */
function evaluateAlarms(
  control: CapacityControl,
  allControls: readonly CapacityControl[],
  at: number,
  config: Config,
): void {
  const { resource, pending, evaluatedPeriods, cooldownEnds } = control;
  const isUpdating = pending.length > 0 && pending[0]!.at - config.capacityUpdateDelay <= at;
  const isIdle = !isUpdating && resource.write.growth === undefined;
  const mayIncrease = isIdle && at >= control.nextIncrease;
  const mayDecrease = isIdle && at >= control.nextDecrease;
  const mayDecreaseReads = mayDecrease && at >= cooldownEnds.read;
  const mayDecreaseWrites = mayDecrease && at >= cooldownEnds.write;
  const read = control.read
    ? evaluateAlarm(control.read, evaluatedPeriods, mayIncrease, mayDecreaseReads, config)
    : resource.read.rate;
  const write = control.write
    ? evaluateAlarm(control.write, evaluatedPeriods, mayIncrease, mayDecreaseWrites, config)
    : resource.write.rate;
  if (read === resource.read.rate && write === resource.write.rate) return;
  const current = { read: resource.read.rate, write: resource.write.rate };
  for (const rates of listScalingRequests(current, { read, write })) {
    if (requestChange(control, allControls, { version: 0, ...rates, partitions: 0 }, at, config))
      return;
  }
}

/** Returns false if the change would exceed a quota. */
function requestChange(
  control: CapacityControl,
  allControls: readonly CapacityControl[],
  rates: TableRates,
  at: number,
  config: Config,
): boolean {
  const { resource } = control;
  const specs = allControls.map((each) => each.resource.spec);
  const getRates = (spec: unknown) => {
    const other = allControls.find((each) => each.resource.spec === spec)!.resource;
    return other.write.growth ? undefined : { read: other.read.rate, write: other.write.rate };
  };
  if (findExceededQuota(resource.spec, rates, specs, getRates, config)) return false;
  const effectiveAt = at + config.capacityUpdateDelay;
  if (rates.read > resource.read.rate || rates.write > resource.write.rate) {
    control.nextIncrease = effectiveAt + config.scaleOutCooldown;
  }
  if (rates.read < resource.read.rate || rates.write < resource.write.rate) {
    control.decreases = recordDecrease(control.decreases, at as Duration);
    control.nextDecrease = getNextDecreaseTime(control.decreases, at as Duration);
  }
  for (const direction of ["read", "write"] as const) {
    const change = rates[direction] - resource[direction].rate;
    const cooldown = control[direction]?.policy.scaleInCooldown ?? config.scaleInCooldown;
    // An increase ends the cooldown of the decrease before it.
    if (change !== 0) control.cooldownEnds[direction] = change < 0 ? effectiveAt + cooldown : 0;
  }
  control.pending.unshift({ table: resource.spec.name, at: effectiveAt, rates });
  return true;
}

function applyChange(
  control: CapacityControl,
  change: CapacityChange,
  config: Config,
  random: RandomStream,
): void {
  const { rates, at } = change;
  control.applied.push(change);
  for (const throughput of [control.resource.read, control.resource.write]) {
    const rate = rates[throughput.direction];
    // An on-demand table serves twice its previous peak, so that peak is half of the rate.
    if (rates.onDemand) setOnDemand(throughput, rate / 2, at / 1e6, config);
    else setProvisioned(throughput, rate, config);
  }
  const needed = Math.max(
    countPartitionsNeeded(rates.read, config.partitionReadLimit, control.partitions),
    countPartitionsNeeded(rates.write, config.partitionWriteLimit, control.partitions),
  );
  if (needed === control.partitions || !config.splitting) return;
  control.partitions = needed;
  control.splitAt = Math.min(control.splitAt, at + drawSplitTime(config, random));
}
