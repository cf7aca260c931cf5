/** Observes a user's protocol without faults, to scale the faults and the event budget to it. */

import { defaultTiming } from "../../../properties/contracts/timing.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createSimulation, type Simulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { toSimulationOptions } from "../runner/prepare/simulation-options.ts";
import { listSystemRoles } from "../runner/prepare/system-roles.ts";
import type { Scenario } from "../scenario.ts";

/** A failure detector that polls typically waits for a few missed periods. */
const periodsPerFailover = 4;

export interface Calibration {
  readonly failoverTimes: readonly Duration[];
  readonly eventsPerSecond: number;
  /** The same rate after the workload has ended. */
  readonly idleEventsPerSecond: number;
  /** True if timers regularly make the roles send messages. */
  readonly hasHeartbeats: boolean;
  /** True if requests got responses, and each was "unsupported", as from a program without `onRequest`. */
  readonly rejectsClients: boolean;
}

/**
 * Runs the scenario's first case and derives plausible failover times from its timers. A timer that
 * is reset or canceled before it fires is a timeout. Without any, the periodic timers decide.
 */
export function calibrate(scenario: Scenario, maxEvents: number, changes = {}): Calibration {
  const { assembled } = prepare(scenario, { seed: 1, changes })[0]!;
  const roles = listSystemRoles(assembled.deployment);
  const pending = new Map<string, number>();
  const [timeouts, periods] = [new Set<number>(), new Set<number>()];
  const clients = new Set(assembled.clientGroups.flatMap((it) => it.clients.map((c) => c.address)));
  const responses = new Set<unknown>();
  let timerSends = 0;
  let busy: Pick<Simulation, "events" | "now"> | undefined;
  const observer: Observer = {
    watches: roles,
    onStep(step) {
      if (busy !== undefined) return;
      const { actor, event, effects } = roles.flatMap((role) => step.by(role) ?? [])[0]!;
      if (event?.kind === "timer") pending.delete(`${actor.address} ${event.timer}`);
      if (event?.kind === "timer" && effects.some(({ kind }) => kind === "send")) timerSends += 1;
      for (const effect of effects) {
        if (effect.kind === "send" && clients.has(effect.to)) responses.add(effect.message.reason);
        if (effect.kind !== "set-timer" && effect.kind !== "cancel-timer") continue;
        const key = `${actor.address} ${effect.timer}`;
        if (pending.has(key)) timeouts.add(pending.get(key)!);
        pending.delete(key);
        if (effect.kind === "cancel-timer") continue;
        pending.set(key, effect.max);
        periods.add(periodsPerFailover * effect.max);
      }
    },
  };
  const options = { ...toSimulationOptions(assembled), seed: 1, maxEvents };
  let simulation: Simulation | undefined;
  let idleEventsPerSecond = 0;
  try {
    simulation = createSimulation({ ...options, mode: "fast", observers: [observer] });
    simulation.runUntil(at(scenario.duration));
    const { events } = simulation;
    busy = { events, now: simulation.now };
    simulation.runUntil(at((scenario.duration + seconds(1)) as Duration));
    idleEventsPerSecond = simulation.events - events;
  } catch {
    // The search reports the protocol's error.
  }
  busy ??= simulation;
  const isPlausible = (time: number) => time >= ms(20) && time <= defaultTiming.recovery;
  const longest = Math.max(...[...periods].filter(isPlausible));
  const times = [...timeouts].filter(isPlausible);
  // A short timeout may only pace retransmissions, so the longest period is a candidate too.
  if (longest > periodsPerFailover * Math.max(0, ...times)) times.push(longest);
  return {
    failoverTimes: (times.length > 0 ? times : [defaultTiming.failover]) as Duration[],
    hasHeartbeats: timerSends >= 5,
    rejectsClients: responses.size === 1 && responses.has("unsupported"),
    eventsPerSecond: busy?.now ? (busy.events * seconds(1)) / busy.now : 0,
    idleEventsPerSecond,
  };
}
