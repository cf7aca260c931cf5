/**
 * Parses the arguments of step-script commands. Invalid arguments throw a RangeError with a
 * user-facing message.
 */

import type { Duration } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { Actor, Stage } from "./manual-kernel.test-helper.ts";

export function findActor(stage: Stage, name: string | undefined): Actor {
  const actor = stage.actors.find(({ address }) => address === name);
  if (actor !== undefined) return actor;
  const names = stage.actors.map(({ address }) => address).join(", ");
  const known = names === "" ? "a group to be set up first" : `one of ${names}`;
  throw new RangeError(`unknown replica "${name ?? ""}": expected ${known}`);
}

export function findRunningActor(stage: Stage, name: string | undefined): Actor {
  const actor = findActor(stage, name);
  if (actor.state === undefined) throw new RangeError(`${name} is down: restart it first`);
  return actor;
}

export function parseDurationArgument(text: string | undefined): Duration {
  const length = parseDuration(text ?? "");
  if (length !== undefined) return length;
  throw new RangeError(`invalid duration "${text ?? ""}": expected a value such as 250ms`);
}

export const isCount = (text: string | undefined): boolean => /^\d+$/.test(text ?? "");

/** Splits off a trailing count. Without one, the count is unlimited. */
export function splitTrailingCount(words: readonly string[]): {
  names: readonly string[];
  count: number;
} {
  const last = words.at(-1);
  if (!isCount(last)) return { names: words, count: Number.POSITIVE_INFINITY };
  return { names: words.slice(0, -1), count: Number(last) };
}

/** Formats microseconds as milliseconds, such as "1001 ms". */
export const formatStageTime = (time: number): string => `${time / 1_000} ms`;
