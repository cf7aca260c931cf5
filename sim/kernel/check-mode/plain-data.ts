/** Plain data: objects, arrays, Map and Set of scalars. All that states and messages may be made of. */

import { current, freeze, isDraft } from "immer";
import { isSetup } from "../topology.ts";
import { isPlainObject } from "../trace/canonical-text.ts";

/** A copy that shares nothing with `value`, except setups, and may be changed. */
export function thawed<T>(value: T): T {
  return copyOf(value) as T;
}

function copyOf(value: unknown): unknown {
  if (typeof value !== "object" || value === null || isSetup(value)) return value;
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Map) return new Map([...value].map(([key, of]) => [key, copyOf(of)]));
  if (value instanceof Set) return new Set([...value].map(copyOf));
  return Object.fromEntries(Object.entries(value).map(([key, of]) => [key, copyOf(of)]));
}

/** Counts what comparing costs, in objects: members that both sides share cost next to nothing. */
export interface Effort {
  objects: number;
}

const uncounted: Effort = { objects: 0 };

/**
 * Whether two values are the same data, in the same order. The second may be, or hold, drafts of
 * the recipe that is running: they count as what they stand for.
 */
export function sameData(one: unknown, other: unknown, effort = uncounted): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) {
    return false;
  }
  if (isDraft(other)) return sameData(one, current(other), effort);
  effort.objects += 1;
  if (Array.isArray(one)) return Array.isArray(other) && sameLists(one, other, effort);
  if (one instanceof Map) return other instanceof Map && sameMaps(one, other, effort);
  if (one instanceof Set) {
    return other instanceof Set && sameLists([...one], [...other], effort);
  }
  return sameFields(one as Fields, other as Fields, effort);
}

/** Freezes everything inside `value`, Map and Set too; what is frozen already is taken to be so. */
export function deepFreeze(value: unknown): void {
  if (typeof value !== "object" || value === null) return;
  // A setup is frozen from the start, but only on its surface.
  if (Object.isFrozen(value) && !isSetup(value)) return;
  if (Array.isArray(value)) {
    for (const member of Object.freeze(value)) deepFreeze(member);
  } else if (value instanceof Map) {
    for (const entry of freeze(value)) deepFreeze(entry);
  } else if (value instanceof Set) {
    for (const member of freeze(value)) deepFreeze(member);
  } else {
    if (isPlainObject(value)) Object.freeze(value);
    for (const key in value) deepFreeze((value as Fields)[key]);
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** So many members that both sides share cost as much as one object. */
const sharedPerObject = 64;

function sameLists(one: readonly unknown[], other: readonly unknown[], effort: Effort): boolean {
  if (one.length !== other.length) return false;
  effort.objects += Math.floor(one.length / sharedPerObject);
  for (let at = 0; at < one.length; at++) {
    const member = one[at];
    if (!Object.is(member, other[at]) && !sameData(member, other[at], effort)) return false;
  }
  return true;
}

function sameMaps(
  one: ReadonlyMap<unknown, unknown>,
  other: ReadonlyMap<unknown, unknown>,
  effort: Effort,
): boolean {
  if (one.size !== other.size) return false;
  effort.objects += Math.floor(one.size / sharedPerObject);
  const others = other.entries();
  for (const [key, member] of one) {
    const [otherKey, otherMember] = others.next().value!;
    if (!sameData(key, otherKey, effort) || !sameData(member, otherMember, effort)) return false;
  }
  return true;
}

function sameFields(one: Fields, other: Fields, effort: Effort): boolean {
  let surplus = 0;
  for (const key in one) {
    surplus++;
    const [member, otherMember] = [one[key], other[key]];
    if (!Object.is(member, otherMember) && !sameData(member, otherMember, effort)) return false;
    if (member === undefined && !Object.hasOwn(other, key)) return false;
  }
  for (const _ in other) surplus--;
  return surplus === 0;
}
