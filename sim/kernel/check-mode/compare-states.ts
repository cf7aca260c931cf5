import { InvariantViolation } from "../assert.ts";
import { isSetup } from "../topology.ts";
import { className, isPlainObject } from "../trace/canonical-text.ts";
import { sameData } from "./plain-data.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Whether everything that differs between `before` and `after`, two states that share what is
 * unchanged, is in `direct` as it is in `after`. Costs as much as what was changed, and refuses
 * what is not plain data in it.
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
      return Array.isArray(direct) && comparedLists(role, before, after, direct);
    }
    if (after instanceof Map && before instanceof Map) {
      return direct instanceof Map && comparedMaps(role, before, after, direct);
    }
    if (Object.getPrototypeOf(after) === Object.prototype) {
      return comparedFields(role, before as Fields, after as Fields, direct as Fields);
    }
  }
  refuseOddities(role, after);
  return sameData(after, direct);
}

function comparedLists(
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

function comparedMaps(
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

// Roles have up to fifty fields, and most events touch the root: scalars are settled in the loop.
function comparedFields(role: string, before: Fields, after: Fields, direct: Fields): boolean {
  let surplus = 0;
  for (const key in after) {
    surplus++;
    const member = after[key];
    if (isObject(member)) {
      if (member === before[key]) continue;
      if (!compareChanged(role, before[key], member, direct[key])) return false;
    } else {
      if (!Object.is(member, direct[key])) return false;
      if (member === undefined && !(key in direct)) return false;
    }
  }
  for (const _ in direct) surplus--;
  return surplus === 0;
}

/** Immer changes class instances and typed arrays in place, unseen: states must not hold any. */
export function refuseOddities(role: string, state: unknown): void {
  if (!isObject(state)) return;
  if (Array.isArray(state) || state instanceof Set) {
    for (const member of state) refuseOddities(role, member);
  } else if (state instanceof Map) {
    for (const entry of state) refuseOddities(role, entry);
  } else if (isPlainObject(state)) {
    for (const key in state) refuseOddities(role, (state as Fields)[key]);
  } else if (!isSetup(state)) {
    throw new InvariantViolation(
      `the state of ${role} holds a ${className(state)}, expected objects, arrays, Map and Set only`,
    );
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;
