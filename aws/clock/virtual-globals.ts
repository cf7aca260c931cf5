/**
 * Replaces the clocks, timers and random sources in globals and Node.js modules with simulated
 * ones. Code outside a simulated process still gets the real behavior.
 */

import crypto from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import nodesTimers from "node:timers";
import promises from "node:timers/promises";
import { createVirtualDate, hrtime, performanceNow, temporalNow } from "./date.ts";
import { runOutsideProcessContext } from "./process-context.ts";
import { random } from "./random.ts";
import { expireRandomPools } from "./random-pools.ts";
import { getTestRealm, listRealms, type Realm } from "./realm.ts";
import { scheduler, timeout, timerPromises } from "./timer-promises.ts";
import { timers } from "./timers.ts";

// `getRandomValues` in `node:crypto` calls the global one, so it needs no replacement.
const { random: mathRandom, getRandomValues, ...cryptoFunctions } = random;

type Replacement = readonly [place: object, values: object];

const sharedReplacements: readonly Replacement[] = [
  [performance, { now: performanceNow }],
  [AbortSignal, { timeout }],
  [crypto, cryptoFunctions],
  [globalThis.crypto, { randomUUID: random.randomUUID, getRandomValues }],
  [nodesTimers, timers],
  [promises, timerPromises],
  [promises.scheduler, scheduler],
  ...(temporalNow === undefined ? [] : [temporalNow]),
];

const virtualDates = new WeakMap<Realm, DateConstructor>();

function listRealmReplacements(realm: Realm): readonly Replacement[] {
  const VirtualDate = virtualDates.get(realm) ?? createVirtualDate(realm.Date);
  virtualDates.set(realm, VirtualDate);
  return [
    [realm, { ...timers, Date: VirtualDate }],
    [VirtualDate.prototype, { constructor: VirtualDate }],
    [realm.Math, { random: mathRandom }],
    [realm.process, { hrtime }],
  ];
}

/** A test runner's console uses real timers and pipes, which are not part of the program. */
function detachConsole({ console }: Realm): Replacement {
  const methods = (["log", "info", "debug", "warn", "error", "trace", "dir"] as const).map(
    (name) => {
      const apply = (...args: Parameters<typeof Reflect.apply>): unknown =>
        runOutsideProcessContext(() => Reflect.apply(...args));
      // A proxy keeps the properties of a mock.
      return [name, new Proxy(console[name], { apply })];
    },
  );
  return [console, Object.fromEntries(methods)];
}

let activeUsers = 0;
let restorers: (() => void)[] = [];

/** Installs the replacements permanently, so that modules that load later keep the virtual ones. */
export function installVirtualGlobals(): void {
  replaceAll([...sharedReplacements, ...listRealms().flatMap(listRealmReplacements)]);
}

/**
 * Installs the replacements for a run and returns a function that releases them. The previous
 * values are restored after the last release.
 */
export function useVirtualGlobals(): () => void {
  activeUsers += 1;
  if (activeUsers === 1) {
    expireRandomPools();
    restorers = replaceAll([
      ...sharedReplacements,
      ...listRealms().flatMap(listRealmReplacements),
      detachConsole(getTestRealm()),
    ]);
  }
  return () => {
    activeUsers -= 1;
    if (activeUsers > 0) return;
    expireRandomPools();
    for (const restore of restorers) restore();
    syncBuiltinESMExports();
  };
}

function replaceAll(replacements: readonly Replacement[]): (() => void)[] {
  const restore = replacements.flatMap(([target, values]) =>
    Object.entries(values)
      .filter(([name, value]) => Reflect.get(target, name) !== value)
      .map(([name, value]) => replace(target, name, value)),
  );
  syncBuiltinESMExports();
  return restore;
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
