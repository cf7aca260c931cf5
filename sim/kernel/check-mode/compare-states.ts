import { InvariantViolation } from "../assert.ts";
import { isSetup } from "../topology.ts";
import { className, isPlainObject } from "../trace/canonical-text.ts";
import { sameData } from "./plain-data.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns true if every part of `after` that differs from `before` is equal to the same part of
 * `direct`. `before` and `after` are immer's copy of a role's state before and after an event, and
 * `direct` is the state that the direct execution produced. The first two share unchanged
 * structure, so the cost is proportional to the change. Throws if a changed part is not plain data.
 */
export function compareChanged(
  role: string,
  before: unknown,
  after: unknown,
  direct: unknown,
): boolean {
  if (typeof after !== "object" || after === null) return Object.is(after, direct);
  if (before === after) return true;
  if (typeof before === "object" && before !== null) {
    if (typeof direct !== "object" || direct === null) return false;
    if (Array.isArray(after) && Array.isArray(before)) {
      return Array.isArray(direct) && compareLists(role, before, after, direct);
    }
    if (after instanceof Map && before instanceof Map) {
      return direct instanceof Map && compareMaps(role, before, after, direct);
    }
    if (Object.getPrototypeOf(after) === Object.prototype) {
      return compareFields(role, before as Fields, after as Fields, direct as Fields);
    }
  }
  assertPlainData(role, after);
  return sameData(after, direct);
}

function compareLists(
  role: string,
  before: readonly unknown[],
  after: readonly unknown[],
  direct: readonly unknown[],
): boolean {
  if (after.length !== direct.length) return false;
  for (let at = 0; at < after.length; at++) {
    const member = after[at];
    if (isObject(member) && member === before[at]) continue;
    if (!compareChanged(role, before[at], member, direct[at])) return false;
  }
  return true;
}

function compareMaps(
  role: string,
  before: ReadonlyMap<unknown, unknown>,
  after: ReadonlyMap<unknown, unknown>,
  direct: ReadonlyMap<unknown, unknown>,
): boolean {
  if (after.size !== direct.size) return false;
  for (const [key, member] of after) {
    if (!compareChanged(role, before.get(key), member, direct.get(key))) return false;
    if (member === undefined && !direct.has(key)) return false;
  }
  return true;
}

// A state has up to 50 fields and most events modify the root object, so scalars are compared
// inline.
function compareFields(role: string, before: Fields, after: Fields, direct: Fields): boolean {
  let keyCountDifference = 0;
  for (const key in after) {
    keyCountDifference++;
    const member = after[key];
    if (isObject(member)) {
      if (member === before[key]) continue;
      if (!compareChanged(role, before[key], member, direct[key])) return false;
    } else {
      if (!Object.is(member, direct[key])) return false;
      if (member === undefined && !(key in direct)) return false;
    }
  }
  for (const _ in direct) keyCountDifference--;
  return keyCountDifference === 0;
}

/**
 * Throws unless the state is plain data. Immer cannot track changes to class instances or typed
 * arrays.
 */
export function assertPlainData(role: string, state: unknown): void {
  if (!isObject(state)) return;
  if (Array.isArray(state) || state instanceof Set) {
    for (const member of state) assertPlainData(role, member);
  } else if (state instanceof Map) {
    for (const entry of state) assertPlainData(role, entry);
  } else if (isPlainObject(state)) {
    for (const key in state) assertPlainData(role, (state as Fields)[key]);
  } else if (!isSetup(state)) {
    throw new InvariantViolation(
      `the state of ${role} contains a ${className(state)}, expected only plain objects, arrays, Map and Set`,
    );
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
