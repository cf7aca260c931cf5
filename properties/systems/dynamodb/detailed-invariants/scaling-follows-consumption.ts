import type { Direction, Rates } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { TableRates } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import {
  type AutoScalingSetup,
  autoScaling,
} from "../../../../sim/systems/dynamodb/auto-scaling/auto-scaling.ts";
import type { ConsumedCapacityReport } from "../../../../sim/systems/dynamodb/auto-scaling/messages.ts";
import type { ScalingPolicy } from "../../../../sim/systems/dynamodb/auto-scaling/target-tracking.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { controlPlane } from "../../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { hasFleet } from "../../../../sim/systems/dynamodb/control-plane/control-state.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { World } from "../../../contracts/property.ts";
import { directions } from "../admission/reference-bucket.ts";

/**
 * Recomputes each decision of auto scaling from the consumption that the routers reported and from
 * the table's capacity.
 */
export const scalingFollowsConsumption = defineInvariant({
  name: "scaling-follows-consumption",
  label: "auto scaling follows consumption",
  aspect: "availability",
  violation: "auto scaling chose the wrong capacity",
  statement:
    "Auto scaling requests the capacity that restores the target utilization exactly if utilization has been too high or too low for long enough and no change is pending or cooling down.",
  source: "developer guide, auto scaling",
  watches: [autoScaling],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const models = new Map<string, ScalingModel>();
    return ({ actor, event, effects }) => {
      if (event === undefined) models.set(actor.address, createScalingModel(actor.state, world));
      const model = models.get(actor.address)!;
      const requests = effects.flatMap((effect) =>
        effect.kind === "send" && effect.message.kind === "update-table" ? [effect.message] : [],
      );
      let error: string | undefined;
      if (event?.kind === "timer" && event.timer.startsWith(evaluationTimerPrefix)) {
        const period = Number(event.timer.slice(evaluationTimerPrefix.length));
        for (const table of model.setup.tables.keys()) {
          count();
          recordPeriod(model, table, period);
          const request = requests.find((each) => each.table === table);
          error ??= checkEvaluation(model, table, request, actor.clock);
        }
      }
      if (event?.kind === "message") applyMessage(model, event.from, event.message, actor.clock);
      for (const { table } of requests) model.requestedAt.set(table, actor.clock);
      return error;
    };
  },
});

/** The number of the evaluated period follows this prefix in the timer's name. */
const evaluationTimerPrefix = "look-at-";

interface ScalingModel {
  readonly setup: AutoScalingSetup;
  readonly restarted: boolean;
  readonly rates: Map<string, TableRates>;
  readonly reports: Map<string, ConsumedCapacityReport>;
  /** The consumed units, by period, table and direction. */
  readonly consumed: Map<string, number>;
  /** The consumed units per second in each evaluated period, by table and direction. */
  readonly history: Map<string, readonly number[]>;
  readonly requestedAt: Map<string, number>;
  readonly changedAt: Map<string, number>;
  /** The time of the last decrease that no increase has followed, by table and direction. */
  readonly decreasedAt: Map<string, number>;
}

/** After a restart, the capacity in effect is the one that the control plane has restored. */
function createScalingModel(
  { setup, restarted }: Pick<ScalingModel, "setup" | "restarted">,
  world: World,
): ScalingModel {
  const control = world.at(setup.control, controlPlane)?.state;
  return {
    setup,
    restarted,
    rates: new Map(control !== undefined && hasFleet(control) ? control.capacity.rates : []),
    reports: new Map(),
    consumed: new Map(),
    history: new Map(),
    requestedAt: new Map(),
    changedAt: new Map(),
    decreasedAt: new Map(),
  };
}

function applyMessage(model: ScalingModel, from: string, message: DynamoMessage, at: number): void {
  if (message.kind === "consumed") recordReport(model, from, message);
  if (message.kind === "update-refused") model.requestedAt.delete(message.table);
  if (message.kind !== "rates-changed") return;
  const { table, rates } = message;
  if (rates.version <= (model.rates.get(table)?.version ?? 0)) return;
  recordCooldowns(model, table, rates, at);
  model.rates.set(table, rates);
  model.changedAt.set(table, at);
  model.requestedAt.delete(table);
}

/** Only the changes that auto scaling has requested start or end a cooldown. */
function recordCooldowns(model: ScalingModel, table: string, rates: Rates, at: number): void {
  const before = model.rates.get(table) ?? model.setup.tables.get(table)?.capacity;
  if (!model.requestedAt.has(table) || before === undefined || !("read" in before)) return;
  for (const direction of directions) {
    const key = `${table} ${direction}`;
    if (rates[direction] < before[direction]) model.decreasedAt.set(key, at);
    if (rates[direction] > before[direction]) model.decreasedAt.delete(key);
  }
}

function recordReport(
  { reports, consumed, restarted }: ScalingModel,
  router: string,
  report: ConsumedCapacityReport,
): void {
  const last = reports.get(router);
  // Reports hold running totals, which start over when the router restarts (`life`).
  const previous = last?.life === report.life ? last : undefined;
  if (previous !== undefined && previous.minute >= report.minute) return;
  reports.set(router, report);
  // The first totals after a restart of auto scaling include consumption from before it.
  if (last === undefined && restarted) return;
  for (const total of report.totals) {
    for (const direction of directions) {
      const before = previous?.totals.find(({ table }) => table === total.table)?.[direction] ?? 0;
      const key = `${report.minute} ${total.table} ${direction}`;
      consumed.set(key, (consumed.get(key) ?? 0) + Math.max(0, total[direction] - before));
    }
  }
}

function recordPeriod(
  { setup, consumed, history }: ScalingModel,
  table: string,
  period: number,
): void {
  for (const direction of directions) {
    const key = `${table} ${direction}`;
    const rate = (consumed.get(`${period} ${key}`) ?? 0) / (setup.config.scalingPeriod / 1_000_000);
    history.set(key, [...(history.get(key) ?? []), rate]);
  }
}

function checkEvaluation(
  model: ScalingModel,
  table: string,
  request: Rates | undefined,
  at: number,
): string | undefined {
  const { config, tables } = model.setup;
  const { capacity } = tables.get(table)!;
  const updatedRates = model.rates.get(table);
  if (capacity.mode !== "provisioned" || updatedRates?.onDemand)
    return request && `auto scaling changed the on-demand table ${table}`;
  // A request whose result has not arrived within twice the usual time counts as lost.
  const isPending =
    at - (model.requestedAt.get(table) ?? -Infinity) < 2 * config.capacityUpdateDelay;
  if (isPending)
    return request && `auto scaling changed ${table} while its last change was pending`;
  const isInScaleOutCooldown =
    at - (model.changedAt.get(table) ?? -Infinity) < config.scaleOutCooldown;
  const current = updatedRates ?? capacity;
  const check = (direction: Direction): string | undefined => {
    const history = model.history.get(`${table} ${direction}`)!;
    const policy = capacity.scaling?.[direction];
    const desired = policy
      ? computeDesiredCapacity(history, current[direction], policy, config)
      : current[direction];
    const sinceDecrease = at - (model.decreasedAt.get(`${table} ${direction}`) ?? -Infinity);
    const isCoolingDown = sinceDecrease < (policy?.scaleInCooldown ?? config.scaleInCooldown);
    const expected = isCoolingDown ? Math.max(desired, current[direction]) : desired;
    const actual = (request ?? current)[direction];
    return actual === expected || (isInScaleOutCooldown && actual === current[direction])
      ? undefined
      : `auto scaling chose ${actual} ${direction} units for ${table}, expected ${expected} after it consumed ${history.at(-1)!.toFixed(1)} of ${current[direction]}`;
  };
  return check("read") ?? check("write");
}

const defaultTarget = 0.7;
/** The alarm for a decrease is 20 percentage points below the target utilization. */
const scaleInMargin = 0.2;
const roundingError = 1e-9;

function computeDesiredCapacity(
  history: readonly number[],
  current: number,
  { least: min, most: max, target = defaultTarget }: ScalingPolicy,
  { scaleOutEvaluationPeriods, scaleInEvaluationPeriods }: Config,
): number {
  const clamp = (units: number): number =>
    Math.min(max, Math.max(min, Math.ceil(units - roundingError)));
  if (current < min || current > max) return clamp(current);
  if (
    history.length >= scaleOutEvaluationPeriods &&
    Math.min(...history.slice(-scaleOutEvaluationPeriods)) > current * target
  )
    return clamp(history.at(-1)! / target);
  const busiest = Math.max(...history.slice(-scaleInEvaluationPeriods));
  return history.length >= scaleInEvaluationPeriods && busiest < current * (target - scaleInMargin)
    ? clamp(busiest / target)
    : current;
}
