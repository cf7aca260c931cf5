/**
 * Fixtures for fault tests: a role b that receives a message every 10 ms, and faults for its
 * machine.
 */

import {
  address,
  createTestRole,
  fault,
  listener,
  type TestMessage,
} from "./sketch.test-helper.ts";
import { ms } from "./time.ts";

const b = address("b");
/** The machine of role b, the receiver of `createPeriodicSender`'s messages. */
export const machine = "on-b";

/** Sends b a numbered message every 10 ms. The first is sent at 9 ms and arrives at 10 ms. */
export const createPeriodicSender = () =>
  createTestRole({
    start: (effects) => {
      effects.setTimer("next", ms(9), ms(9));
      return { n: 0 };
    },
    handle: (state, _event, effects) => {
      effects.send(b, { kind: "ping", n: ++state.n });
      effects.setTimer("next", ms(10), ms(10));
    },
  });

/** Crashes the machine from `from` to `until`, in ms. */
export const crashed = (from: number, until: number) =>
  fault(
    from,
    until,
    (world) => world.crash(machine),
    (world) => world.restart(machine),
  );

/** Pauses the machine from `from` to `until`, in ms. */
export const paused = (from: number, until: number) =>
  fault(
    from,
    until,
    (world) => world.pause(machine),
    (world) => world.resume(machine),
  );

/** A role that writes every message it receives to disk, and recovers them on start. */
export const createDiskWriter = () =>
  listener({
    start: (_effects, { records, torn }) => [
      ...records.map((record) => `found ${record.n}`),
      ...(torn === undefined ? [] : [`torn ${torn.n}`]),
    ],
    handle: (_, event, effects) => {
      if (event.kind === "message") effects.persist(event.message as TestMessage);
    },
  });
