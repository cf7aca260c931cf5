/** Step-script commands that control machines: `disk`, `fetch`, `crash`, `wipe` and `restart`. */

import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { AnyMessage } from "../../../sim/kernel/role.ts";
import { describeMessage as inWords } from "../runner/record/trace-printer.ts";
import {
  findActor,
  findRunningActor,
  isCount,
  splitTrailingCount,
} from "./command-arguments.test-helper.ts";
import {
  type Actor,
  dispatchEvent,
  printLine,
  type Stage,
  startActor,
} from "./manual-kernel.test-helper.ts";
import { dropMessagesTo } from "./traffic.test-helper.ts";

/** `disk a`, `disk a b` or `disk a 1` flushes pending disk writes in order. */
export function disk(stage: Stage, words: readonly string[]): void {
  const { names, count } = splitTrailingCount(words);
  for (const name of names) {
    const actor = findRunningActor(stage, name);
    if (actor.writing.length === 0) printLine(stage, `${name}  disk has nothing to write`);
    const flushCount = Math.min(count, actor.writing.length);
    for (let index = 0; index < flushCount; index += 1) flushOneRecord(stage, actor);
  }
}

function flushOneRecord(stage: Stage, actor: Actor): void {
  const record = actor.disk.flush(false) as AnyMessage;
  actor.writing.shift();
  printLine(stage, `${actor.address}  persisted ${inWords(record, stage.role)}`);
  dispatchEvent(stage, actor, { kind: "persisted", record });
}

/** `fetch a` completes the pending page reads. */
export function fetch(stage: Stage, words: readonly string[]): void {
  const actor = findRunningActor(stage, words[0]);
  if (actor.fetching.length === 0) printLine(stage, `${actor.address}  disk has no page to read`);
  for (const ticket of actor.fetching.splice(0)) {
    printLine(stage, `${actor.address}  fetched page for ticket ${ticket}`);
    dispatchEvent(stage, actor, { kind: "fetched", ticket });
  }
}

/**
 * `crash a`, `crash a keep=1`, `crash a torn` or `crash a keep=1 torn` crashes a machine. Unflushed
 * records are lost, except for the first `keep`. With `torn`, the next record is partially written.
 */
export function crash(stage: Stage, [name, ...options]: readonly string[]): void {
  const actor = findRunningActor(stage, name);
  const { writing, disk: log, address } = actor;
  const torn = options.includes("torn");
  if (torn && writing.length === 0)
    throw new RangeError("cannot tear a write: no disk write is in progress");
  const survivorCount = parseKeepCount(options, torn ? writing.length - 1 : writing.length);
  for (const [index, record] of writing.entries()) {
    const verb =
      index < survivorCount ? "keeps" : index === survivorCount && torn ? "tears" : "loses";
    printLine(stage, `${address}  ${verb} ${inWords(record, stage.role)}`);
  }
  log.crash(torn ? "torn" : "drawn", constantStream(survivorCount));
  dropMessagesTo(stage, address);
  actor.state = undefined;
  actor.writing = [];
  actor.fetching = [];
  actor.timers = new Map();
}

function parseKeepCount(options: readonly string[], max: number): number {
  let survivorCount = 0;
  for (const option of options) {
    if (option === "torn") continue;
    const count = option.replace(/^keep=/, "");
    if (!isCount(count))
      throw new RangeError(
        `invalid crash option "${option}": expected keep=N (such as keep=1) or torn`,
      );
    survivorCount = Number(count);
  }
  if (survivorCount <= max) return survivorCount;
  throw new RangeError(`cannot keep ${survivorCount} records: expected at most ${max}`);
}

/**
 * The disk normally draws the number of surviving records at random. This stream returns the
 * script's number instead.
 */
const constantStream = (count: number): RandomStream => ({ u32: () => count, below: () => count });

/** `wipe a` erases the disk of a machine that is down. */
export function wipe(stage: Stage, [name]: readonly string[]): void {
  const actor = findActor(stage, name);
  if (actor.state !== undefined) throw new RangeError(`${name} is up: crash it first`);
  actor.disk.wipe();
}

/** `restart a` starts a machine from the contents of its disk. */
export function restart(stage: Stage, [name]: readonly string[]): void {
  const actor = findActor(stage, name);
  if (actor.state !== undefined) throw new RangeError(`${name} is up: crash it first`);
  startActor(stage, actor);
}
