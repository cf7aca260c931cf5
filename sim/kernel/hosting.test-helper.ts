/** Test helpers for dynamically hosted roles: a scripted host and a guest role. */

import type { AnyRole } from "./role.ts";
import type { Simulation } from "./simulation.ts";
import type { SimulationOptions } from "./simulation-options.ts";
import {
  address,
  createTestRole,
  listener,
  simulate,
  type TestMessage,
  type WordEffects,
} from "./sketch.test-helper.ts";
import { at, ms } from "./time.ts";

/** The address of the guest role. */
export const guestAddress = address("g");

type Act = (effects: WordEffects) => void;

/** Creates a role that performs actions at given times, in ms since it started. */
export const createScriptedRole = (acts: Readonly<Record<number, Act>>) =>
  createTestRole({
    name: "host",
    start: (effects) => {
      for (const time of Object.keys(acts)) {
        effects.setTimer(time, ms(Number(time)), ms(Number(time)));
      }
    },
    handle: (_, event, effects) => {
      if (event.kind === "timer") acts[Number(event.timer)]!(effects);
    },
  });

/**
 * A role that logs its start and its events. On "save 1" it writes that message to disk, on "alarm"
 * it sets a 5 ms timer, and on "leave" it unhosts itself.
 */
export const guest = listener({
  name: "guest",
  start: (_effects, { records, restarted }) => [
    `start ${restarted ? "again" : "anew"} with ${records.map(({ n }) => n).join(" ")}`,
  ],
  handle: (_, event, effects) => {
    if (event.kind !== "message") return;
    const { kind } = event.message;
    if (kind === "save") effects.persist(event.message as TestMessage);
    if (kind === "alarm") effects.setTimer("alarm", ms(5), ms(5));
    if (kind === "leave") effects.unhost(guestAddress);
  },
});

export const hostGuest: Act = (effects) =>
  effects.host({ address: guestAddress, role: "guest", setup: {} });

/** Creates a simulation in which guests can be hosted, and runs it until `until` ms. */
export function simulateHosting(
  roles: Readonly<Record<string, AnyRole>>,
  until: number,
  options: Parameters<typeof simulate>[1] = {},
): Simulation {
  const simulation = simulate(roles, { hostable: [guest], ...options });
  simulation.runUntil(at(ms(until)));
  return simulation;
}

/** Returns the guest's event log, or undefined if no guest is running. */
export const readGuestLog = (simulation: Simulation): readonly string[] | undefined =>
  simulation.world.at(guestAddress, guest)?.state;

/** Returns the fingerprint of the same run in each mode. */
export const fingerprintAllModes = (run: (mode: SimulationOptions["mode"]) => Simulation) =>
  (["fast", "check", { checkFrom: 3, checkUntil: 9 }] as const).map((mode) =>
    run(mode).fingerprints.states(),
  );
