import type { Actor, Stage } from "./hand-kernel.ts";
import { disk, fetch } from "./machines.ts";
import { deliver } from "./traffic.ts";
import { runningActor } from "./words.ts";

/**
 * `settle`, `settle b c`: disks finish and messages arrive, of these replicas and between them (or of
 * all), until nothing moves any more. No timer fires.
 */
export function settle(stage: Stage, names: readonly string[] = []): void {
  const chosen = stage.actors.filter(
    ({ address }) => names.length === 0 || names.includes(address),
  );
  for (const name of names) runningActor(stage, name);
  for (let moves = 0; moveOn(stage, chosen); moves += 1) {
    if (moves === patience) throw new RangeError(`still not settled after ${patience} moves`);
  }
}

/** Two replicas that answer one another for ever are a bug of theirs, and no reason to hang. */
const patience = 10_000;

/** One disk, or else one message; false when there is nothing left. */
function moveOn(stage: Stage, actors: readonly Actor[]): boolean {
  const addresses = actors.map(({ address }) => address);
  const running = actors.filter(({ state }) => state !== undefined);
  const writing = running.find((actor) => actor.writing.length > 0);
  const reading = running.find((actor) => actor.fetching.length > 0);
  const flying = stage.flying.find(
    ({ from, to }) => addresses.includes(from) && addresses.includes(to),
  );
  if (writing !== undefined) disk(stage, [writing.address]);
  else if (reading !== undefined) fetch(stage, [reading.address]);
  else if (flying !== undefined) deliver(stage, [flying.from, flying.to, "1"]);
  else return false;
  return true;
}
