/**
 * Replaces the clocks, timers and random sources in globals and Node.js modules with simulated
 * ones. Code outside a simulated process still gets the real behavior.
 */

import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import nodesTimers from "node:timers";
import promises from "node:timers/promises";
import { promisify } from "node:util";
import { hrtime, performanceNow, temporalNow, VirtualDate } from "./date.ts";
import { random } from "./random.ts";
import { timeout, timerPromises } from "./timer-promises.ts";
import { timers } from "./timers.ts";

// `getRandomValues` in `node:crypto` calls the global one, so it needs no replacement.
const { random: mathRandom, getRandomValues, ...cryptoFunctions } = random;

const replacements: readonly (readonly [place: object, values: object])[] = [
  [globalThis, { ...timers, Date: VirtualDate }],
  [Date.prototype, { constructor: VirtualDate }],
  [Math, { random: mathRandom }],
  [performance, { now: performanceNow }],
  [process, { hrtime }],
  [AbortSignal, { timeout }],
  [crypto, cryptoFunctions],
  [globalThis.crypto, { randomUUID: random.randomUUID, getRandomValues }],
  [nodesTimers, timers],
  [promises, timerPromises],
  ...(temporalNow === undefined ? [] : [temporalNow]),
];

Object.assign(timers.setTimeout, { [promisify.custom]: timerPromises.setTimeout });
Object.assign(timers.setImmediate, { [promisify.custom]: timerPromises.setImmediate });

let activeUsers = 0;
let restorers: (() => void)[] = [];

/**
 * Installs the replacements and returns a function that releases them. The originals are restored
 * after the last release.
 */
export function useVirtualGlobals(): () => void {
  activeUsers += 1;
  if (activeUsers === 1) {
    restorers = replacements.flatMap(([target, values]) =>
      Object.entries(values).map(([name, value]) => replace(target, name, value)),
    );
    syncBuiltinESMExports();
  }
  return () => {
    activeUsers -= 1;
    if (activeUsers > 0) return;
    for (const restore of restorers) restore();
    syncBuiltinESMExports();
  };
}

function replace(target: object, name: string, value: unknown): () => void {
  const original = Object.getOwnPropertyDescriptor(target, name);
  Object.defineProperty(target, name, {
    value,
    configurable: true,
    enumerable: original?.enumerable ?? false,
    writable: true,
  });
  return () => {
    if (original === undefined) Reflect.deleteProperty(target, name);
    else Object.defineProperty(target, name, original);
  };
}
