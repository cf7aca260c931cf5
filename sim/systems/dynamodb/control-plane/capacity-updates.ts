/**
 * Carries out changes to table throughput, both those in the setup and those that auto scaling
 * requests. When a change takes effect, the control plane notifies the global admission control
 * servers and the storage nodes. It repeats the notification periodically, because messages can be
 * lost.
 *
 * Storage nodes then request the splits that an increase needs (`storage-node/capacity.ts`). Until
 * those finish, each partition is still capped at its limit. The paper (ATC '22) does not give the
 * order of splits and increases. If splits came first, the new partitions would temporarily have
 * only half of the old capacity each.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { CapacityRequest } from "../admission/messages.ts";
import type { UpdateTable } from "../auto-scaling/messages.ts";
import type { ControlEffects, ControlState, FleetSetup } from "./control-state.ts";
import { type EvaluatedChange, evaluateTableChanges, type TableChange } from "./table-changes.ts";

/**
 * Schedules the changes. After a restart, changes whose time has passed are applied immediately.
 *
 * @param accepted The changes that were accepted before the restart, in addition to those in the
 * setup.
 */
export function planChanges(
  state: ControlState,
  fleet: FleetSetup,
  accepted: readonly TableChange[],
  restarted: boolean,
  now: LocalTime,
  effects: ControlEffects,
): void {
  if (accepted.length > 0) state.capacity.acceptedChanges = accepted;
  for (const change of evaluateAllChanges(state, fleet)) {
    const effectiveAt =
      "refused" in change ? change.at : change.at + fleet.config.capacityUpdateDelay;
    const remaining = (restarted ? effectiveAt - now : effectiveAt) as Duration;
    if (remaining >= 0) effects.setTimer(getTimerName(state, fleet, change), remaining, remaining);
    else if ("rates" in change) state.capacity.rates.set(change.table, change.rates);
  }
}

/**
 * Accepts or rejects an UpdateTable request. An accepted change is persisted before it is
 * scheduled, so that it survives a crash.
 */
export function onUpdateTable(
  state: ControlState,
  fleet: FleetSetup,
  from: Address,
  { table, read, write }: UpdateTable,
  now: LocalTime,
  effects: ControlEffects,
): void {
  const change: TableChange = { table, read, write, at: now as number as Duration };
  const outcome = evaluateAllChanges(state, fleet, [change]).find((candidate) =>
    isSameChange(candidate, change),
  );
  if (outcome === undefined || "refused" in outcome) {
    effects.mark(`table-change-refused-${outcome?.refused}`);
    effects.send(from, { kind: "update-refused", table });
  } else effects.persist(change);
}

/** Schedules an accepted change once it is on disk. */
export function onAccepted(
  state: ControlState,
  { config }: FleetSetup,
  change: TableChange,
  effects: ControlEffects,
): void {
  const { acceptedChanges: accepted = [] } = state.capacity;
  state.capacity.acceptedChanges = [...accepted, change];
  effects.setTimer(
    `update-${accepted.length}`,
    config.capacityUpdateDelay,
    config.capacityUpdateDelay,
  );
}

/** Applies the change that the timer belongs to. Returns false for any other timer. */
export function onChangeTimer(
  state: ControlState,
  fleet: FleetSetup,
  timer: string,
  effects: ControlEffects,
): boolean {
  if (!/^(change|update)-/.test(timer)) return false;
  const change = evaluateAllChanges(state, fleet).find(
    (candidate) => getTimerName(state, fleet, candidate) === timer,
  );
  if (change === undefined) return false;
  if ("refused" in change) effects.mark(`table-change-refused-${change.refused}`);
  else {
    effects.mark("table-changed");
    state.capacity.rates.set(change.table, change.rates);
    broadcastRates(state, fleet, effects);
  }
  return true;
}

/**
 * Sends the current capacity of every changed table to the admission servers, storage nodes and
 * auto scaling.
 */
export function broadcastRates(
  { capacity: { rates } }: ControlState,
  { nodes, admission = [], scaling }: FleetSetup,
  effects: ControlEffects,
): void {
  if (rates.size === 0) return;
  const recipients = [...admission, ...nodes.map(({ address }) => address)];
  if (scaling !== undefined) recipients.push(scaling);
  for (const [table, tableRates] of rates) {
    for (const to of recipients)
      effects.send(to, { kind: "rates-changed", table, rates: tableRates });
  }
}

/** Responds to an admission server or storage node that has restarted. */
export function onCapacityRequest(
  { capacity, tables }: ControlState,
  from: Address,
  { life }: CapacityRequest,
  effects: ControlEffects,
): void {
  const changes = [...capacity.rates].map(
    ([table, rates]) => ({ kind: "rates-changed", table, rates }) as const,
  );
  effects.send(from, {
    kind: "current-capacity",
    life,
    changes,
    steps: tables?.steps.slice() ?? [],
  });
}

/** Evaluates all past and planned changes in time order. */
const evaluateAllChanges = (
  { capacity: { acceptedChanges: accepted = [] } }: Pick<ControlState, "capacity">,
  { changes = [], tables, config }: FleetSetup,
  proposed: readonly TableChange[] = [],
): readonly EvaluatedChange[] =>
  evaluateTableChanges([...changes, ...accepted, ...proposed], tables, config);

const isSameChange = (one: TableChange, other: TableChange): boolean =>
  one.table === other.table && one.at === other.at;

/** Names a change's timer after its index among the requested or planned changes. */
function getTimerName(
  { capacity: { acceptedChanges: accepted = [] } }: ControlState,
  { changes = [] }: FleetSetup,
  change: TableChange,
): string {
  const index = accepted.findIndex((one) => isSameChange(one, change));
  if (index !== -1) return `update-${index}`;
  const planned = [...changes].sort((one, other) => one.at - other.at);
  return `change-${planned.findIndex((one) => isSameChange(one, change))}`;
}
