/**
 * The server does not see a command's sleeps, so a test that sleeps until a write has replicated
 * would fail. This module finds such sleeps in a failed run, so that they can be simulated.
 */

import type { ServedCalls } from "../../../aws/http/test-server.ts";
import { formatCallLabel } from "../../../aws/story/describe-call.ts";
import { findMissedWrite } from "../../../aws/story/stale-reads.ts";

/** The milliseconds that the command sleeps before a request, by the number of the request. */
export type Sleeps = ReadonlyMap<number, number>;

/** A shorter pause may be just a busy machine. */
const minSleepMs = 400;

/** Returns the pauses between a write and a read that missed it, if they are not known yet. */
export function findNewSleeps({ calls, arrivals }: ServedCalls, known: Sleeps): Sleeps {
  const positions = new Map(calls.map((call, index) => [formatCallLabel(call), index]));
  const found = new Map<number, number>();
  for (const [read, call] of calls.entries()) {
    const write = positions.get(findMissedWrite(call) ?? "") ?? read;
    for (const { request, idleMs } of arrivals.slice(write + 1, read + 1))
      if (idleMs >= minSleepMs && !known.has(request))
        found.set(request, Math.floor(idleMs / 100) * 100);
  }
  return found;
}

/** Keeps the pauses that occurred again in another run, which makes them part of the program. */
export const confirmSleeps = (sleeps: Sleeps, { arrivals }: ServedCalls): Sleeps =>
  new Map(
    [...sleeps].filter(([request, length]) =>
      arrivals.some((each) => each.request === request && each.idleMs >= 0.8 * length),
    ),
  );
