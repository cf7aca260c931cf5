/** Test helpers that run faulty roles in check mode and return the resulting errors. */

import { InvariantViolation } from "../assert.ts";
import type { AnyRole } from "../role.ts";
import type { Simulation } from "../simulation.ts";
import type { SimulationOptions } from "../simulation-options.ts";
import { address, createTestRole, simulate } from "../sketch.test-helper.ts";
import { at, ms } from "../time.ts";

/** The address of the role under test. */
export const b = address("b");

/** Repeatedly sends a list to b. */
export const sender = createTestRole({
  start: (effects) => effects.setTimer("next", ms(1), ms(1)),
  handle: (_, _event, effects) => {
    effects.send(b, { kind: "list", list: [1, 2] });
    effects.setTimer("next", ms(10), ms(10));
  },
});

/** Runs the role at address b, with `sender` at a. The default mode is check mode. */
export const runChecked = (role: AnyRole, options: Partial<SimulationOptions> = {}): Simulation =>
  simulate({ a: sender, b: role }, { mode: "check", ...options });

/** Returns the message and location of the violation that check mode reports for the role. */
export function captureViolation(role: AnyRole): string {
  try {
    runChecked(role).runUntil(at(ms(100)));
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    return `${error.where?.role} at ${error.where?.doing}: ${error.message}`;
  }
  return "nothing is wrong";
}

interface Listed {
  list: number[];
  count: number;
}

/** Creates a role whose state is a list and a count. */
export const createListRole = (
  handle: NonNullable<Parameters<typeof createTestRole<Listed>>[0]["handle"]>,
  start = (): Listed => ({ list: [1], count: 0 }),
) => createTestRole<Listed>({ start, handle });
