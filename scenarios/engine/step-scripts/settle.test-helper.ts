import { findRunningActor } from "./command-arguments.test-helper.ts";
import { disk, fetch } from "./machines.test-helper.ts";
import type { Actor, Stage } from "./manual-kernel.test-helper.ts";
import { deliver } from "./traffic.test-helper.ts";

/**
 * `settle` or `settle b c` completes disk operations and delivers messages among the named replicas
 * (by default all) until nothing is pending. No timer fires.
 */
export function settle(stage: Stage, names: readonly string[] = []): void {
  const chosen = stage.actors.filter(
    ({ address }) => names.length === 0 || names.includes(address),
  );
  for (const name of names) findRunningActor(stage, name);
  for (let steps = 0; advanceOneStep(stage, chosen); steps += 1) {
    if (steps === maxSteps)
      throw new RangeError(`the replicas did not settle within ${maxSteps} steps`);
  }
}

/** Prevents a hang if a bug makes two replicas message each other forever. */
const maxSteps = 10_000;

/**
 * Completes one disk write or read, or otherwise delivers one message. Returns false if nothing is
 * pending. An actor is a replica, and has no `state` while it is down.
 */
function advanceOneStep(stage: Stage, actors: readonly Actor[]): boolean {
  const addresses = actors.map(({ address }) => address);
  const running = actors.filter(({ state }) => state !== undefined);
  const writing = running.find((actor) => actor.writing.length > 0);
  const reading = running.find((actor) => actor.fetching.length > 0);
  const inFlight = stage.flying.find(
    ({ from, to }) => addresses.includes(from) && addresses.includes(to),
  );
  if (writing !== undefined) disk(stage, [writing.address]);
  else if (reading !== undefined) fetch(stage, [reading.address]);
  else if (inFlight !== undefined) deliver(stage, [inFlight.from, inFlight.to, "1"]);
  else return false;
  return true;
}
