/**
 * Auto scaling (developer guide). One role models CloudWatch metrics and alarms together with
 * Application Auto Scaling. Every minute it collects from the request routers the consumed capacity
 * of each table and index that has a policy. After a delay, it evaluates that minute and requests
 * any change from the control plane.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import { between, type Duration, type LocalTime, toSeconds } from "../../../kernel/time.ts";
import { type Direction, directions, type Rates } from "../admission/demand.ts";
import type { RatesChanged } from "../admission/messages.ts";
import type { Config } from "../config.ts";
import { describe } from "../describe.ts";
import type { DynamoMessage } from "../messages.ts";
import type { TableSpec } from "../tables.ts";
import type { ConsumedCapacityReport } from "./messages.ts";
import { computeTargetCapacity, listScalingRequests } from "./target-tracking.ts";

export interface AutoScalingSetup {
  readonly config: Config;
  /** The tables that have a scaling policy, by name. */
  readonly tables: ReadonlyMap<string, TableSpec>;
  readonly routers: readonly Address[];
  readonly control: Address;
}

interface ScaledTable {
  /** The last known provisioned capacity, or undefined if the table is on-demand. */
  provisioned: Rates | undefined;
  /** The version of the last capacity change received, for ignoring stale notifications. */
  version: number;
  /** The consumed units per second in recent minutes, oldest first. */
  readonly used: Record<Direction, number[]>;
  /** The request time of a change that has not taken effect yet. */
  changeRequestedAt: LocalTime | undefined;
  /** The requests to try next if the pending one is rejected. */
  alternatives: readonly Rates[];
  /** The time of the last increase. */
  raised: LocalTime | undefined;
  /** The time of the last decrease, unless an increase has ended its cooldown. */
  readonly loweredAt: Record<Direction, LocalTime | undefined>;
}

interface AutoScalingState {
  readonly setup: AutoScalingSetup;
  /**
   * True if this role has restarted. Each router's first totals then include old consumption and
   * are not counted.
   */
  readonly restarted: boolean;
  /** The number of measurement periods completed since this role started. */
  minute: number;
  readonly tables: Map<string, ScaledTable>;
  /** The latest totals from each router. */
  readonly latestReports: Map<Address, ConsumedCapacityReport>;
  /** The consumed units that alarms have not evaluated yet, by minute and table. */
  readonly counted: Map<number, Map<string, Consumption>>;
}

interface Consumption {
  /** The Regions of a strongly consistent table scale together, to the reads of the busiest. */
  read: number;
  write: number;
  readonly readsByRegion: Record<string, number>;
}

type ScalingEffects = Effects<DynamoMessage, never>;

export const autoScaling: Role<AutoScalingState, DynamoMessage, never, AutoScalingSetup> = {
  name: "auto-scaling",
  periodicTimers: ["minute"],
  describe,

  start(_self, setup, { restarted }, _at, effects) {
    const { scalingPeriod } = setup.config;
    effects.setTimer("minute", scalingPeriod, scalingPeriod);
    const tables = new Map(
      [...setup.tables].map(([name, spec]) => [name, createScaledTable(spec)]),
    );
    return { setup, restarted, minute: 0, tables, latestReports: new Map(), counted: new Map() };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "message")
      onMessage(state, event.from, event.message, event.at, effects);
  },
};

const createScaledTable = ({ capacity }: TableSpec): ScaledTable => ({
  provisioned:
    capacity.mode === "provisioned" ? { read: capacity.read, write: capacity.write } : undefined,
  version: 0,
  used: { read: [], write: [] },
  changeRequestedAt: undefined,
  alternatives: [],
  raised: undefined,
  loweredAt: { read: undefined, write: undefined },
});

function onTimer(
  state: AutoScalingState,
  timer: string,
  at: LocalTime,
  effects: ScalingEffects,
): void {
  const { routers, tables, config } = state.setup;
  if (timer !== "minute")
    return evaluateAlarms(state, Number(timer.slice("look-at-".length)), at, effects);
  state.minute += 1;
  const { minute } = state;
  state.counted.set(minute, new Map());
  for (const router of routers) {
    effects.send(router, { kind: "ask-consumed", minute, tables: [...tables.keys()] });
  }
  effects.setTimer("minute", config.scalingPeriod, config.scalingPeriod);
  // Wait at least long enough for the routers to respond.
  const delay = Math.max(config.alarmDelay, maxResponseTime) as Duration;
  effects.setTimer(`look-at-${minute}`, delay, delay);
}

/** The time allowed for routers to respond, in microseconds. */
const maxResponseTime = 500_000;

function onMessage(
  state: AutoScalingState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: ScalingEffects,
): void {
  if (message.kind === "consumed") return onConsumed(state, from, message);
  if (message.kind === "rates-changed") return onRatesChanged(state, message, at);
  if (message.kind !== "update-refused") return;
  const table = state.tables.get(message.table);
  if (table !== undefined)
    requestFirstAlternative(state, message.table, table.alternatives, at, effects);
}

/**
 * Sends the first of the requests and keeps the others. If none is left, the alarm stays active, and
 * the change is requested again a minute later.
 */
function requestFirstAlternative(
  { tables, setup }: AutoScalingState,
  name: string,
  [rates, ...alternatives]: readonly Rates[],
  at: LocalTime,
  effects: ScalingEffects,
): void {
  const table = tables.get(name)!;
  table.alternatives = alternatives;
  table.changeRequestedAt = rates === undefined ? undefined : at;
  if (rates !== undefined)
    effects.send(setup.control, { kind: "update-table", table: name, ...rates });
}

/**
 * Adds a router's consumption since its previous report to the minute's total. Reports are
 * cumulative and start from zero when the router restarts, which changes its `life`.
 */
function onConsumed(state: AutoScalingState, from: Address, message: ConsumedCapacityReport): void {
  const previousReport = state.latestReports.get(from);
  const minuteTotals = state.counted.get(message.minute);
  const isStale =
    previousReport !== undefined &&
    previousReport.life === message.life &&
    previousReport.minute >= message.minute;
  if (isStale) return;
  state.latestReports.set(from, message);
  if (minuteTotals === undefined || (previousReport === undefined && state.restarted)) return;
  for (const { table, read, write, region = "" } of message.totals) {
    const previousTotal =
      previousReport?.life === message.life
        ? previousReport.totals.find((total) => total.table === table)
        : undefined;
    const sum = minuteTotals.get(table) ?? { read: 0, write: 0, readsByRegion: {} };
    minuteTotals.set(table, sum);
    sum.readsByRegion[region] ??= 0;
    sum.readsByRegion[region] += Math.max(0, read - (previousTotal?.read ?? 0));
    sum.read = Math.max(sum.read, sum.readsByRegion[region]);
    sum.write += Math.max(0, write - (previousTotal?.write ?? 0));
  }
}

function onRatesChanged(
  { tables }: AutoScalingState,
  { table: name, rates }: RatesChanged,
  at: LocalTime,
): void {
  const table = tables.get(name);
  if (table === undefined || rates.version <= table.version) return;
  const { provisioned } = table;
  if (table.changeRequestedAt !== undefined && provisioned !== undefined) {
    for (const direction of directions) {
      const change = rates[direction] - provisioned[direction];
      if (change > 0) table.raised = at;
      if (change !== 0) table.loweredAt[direction] = change < 0 ? at : undefined;
    }
  }
  table.version = rates.version;
  table.provisioned = rates.onDemand ? undefined : { read: rates.read, write: rates.write };
  table.changeRequestedAt = undefined;
  table.alternatives = [];
}

function evaluateAlarms(
  state: AutoScalingState,
  minute: number,
  at: LocalTime,
  effects: ScalingEffects,
): void {
  const { config } = state.setup;
  const minuteTotals = state.counted.get(minute);
  state.counted.delete(minute);
  for (const [name, table] of state.tables) {
    for (const direction of directions) {
      const used = table.used[direction];
      used.push((minuteTotals?.get(name)?.[direction] ?? 0) / toSeconds(config.scalingPeriod));
      if (used.length > Math.max(config.scaleInEvaluationPeriods, config.scaleOutEvaluationPeriods))
        used.shift();
    }
    const desired = computeDesiredCapacity(state, name, table, at);
    if (desired === undefined || table.provisioned === undefined) continue;
    effects.mark("table-scaled");
    requestFirstAlternative(
      state,
      name,
      listScalingRequests(table.provisioned, desired),
      at,
      effects,
    );
  }
}

/** Returns the desired capacity, or undefined if it should not change. */
function computeDesiredCapacity(
  { setup: { config, tables } }: AutoScalingState,
  name: string,
  { provisioned, used, changeRequestedAt, raised: raisedAt, loweredAt }: ScaledTable,
  at: LocalTime,
): Rates | undefined {
  const isChangePending =
    changeRequestedAt !== undefined &&
    between(changeRequestedAt, at) < 2 * config.capacityUpdateDelay;
  const capacity = tables.get(name)?.capacity;
  if (isChangePending || provisioned === undefined || capacity?.mode !== "provisioned")
    return undefined;
  const isInCooldown = (since: LocalTime | undefined, cooldown: Duration): boolean =>
    since !== undefined && between(since, at) < cooldown;
  const desired = { ...provisioned };
  for (const direction of directions) {
    const policy = capacity.scaling?.[direction];
    if (policy === undefined) continue;
    const rate = computeTargetCapacity(used[direction], provisioned[direction], policy, config);
    const isCoolingDown =
      rate > provisioned[direction]
        ? isInCooldown(raisedAt, config.scaleOutCooldown)
        : isInCooldown(loweredAt[direction], policy.scaleInCooldown ?? config.scaleInCooldown);
    if (!isCoolingDown) desired[direction] = rate;
  }
  return desired.read === provisioned.read && desired.write === provisioned.write
    ? undefined
    : desired;
}
