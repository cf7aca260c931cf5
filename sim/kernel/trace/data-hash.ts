import { fnv1a } from "../fnv.ts";
import { isSetup } from "../topology.ts";

/**
 * Returns a 32-bit hash of plain data that is the same on every JavaScript engine. It does not
 * serialize the data, because it runs for every request and every disk record.
 *
 * The order of fields, Map entries and Set members does not affect the hash. Undefined fields and
 * the contents of a role's setup are ignored, so that a new optional field or setting leaves the
 * hash unchanged.
 */
export function hashData(value: unknown): number {
  if (typeof value === "number" && (value | 0) === value) return mix(tags.integer, value);
  if (typeof value === "string") return hashText(tags.string, value);
  if (value === undefined) return tags.undefined;
  if (typeof value !== "object" || value === null) return hashText(tags.scalar, String(value));
  if (Array.isArray(value)) return hashArray(value);
  if (value instanceof Map) return hashUnordered(tags.map, value);
  if (value instanceof Set) return hashUnordered(tags.set, value);
  return isSetup(value) ? tags.setup : hashFields(value as Readonly<Record<string, unknown>>);
}

/**
 * Returns a `hashData` that hashes a list of items only once if several records have it as a field,
 * as the checkpoints of a partition's replicas do. The lists must not change while it is in use.
 */
export function createRecordHasher(): typeof hashData {
  const known = new Map<object, number>();
  function hashField(value: unknown): number {
    if (!Array.isArray(value) || value.length < 64) return hashData(value);
    if (!known.has(value)) known.set(value, hashArray(value));
    return known.get(value)!;
  }
  return (record) =>
    record?.constructor === Object && !isSetup(record)
      ? hashFields(record as Readonly<Record<string, unknown>>, hashField)
      : hashData(record);
}

/** Arbitrary starting values that keep 1, "1" and [1] apart. */
const tags = {
  integer: 0x13198a2e,
  string: 0x03707344,
  undefined: 0x24093822,
  scalar: 0x299f31d0,
  array: 0x082efa98,
  map: 0x2c4e6c89,
  set: 0x052821e6,
  setup: 0x38d01377,
  object: 0x3e5466cf,
} as const;

function mix(hash: number, word: number): number {
  const first = Math.imul(Math.imul(hash, 31) ^ word, 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 15), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

function hashText(tag: number, text: string): number {
  return mix(fnv1a(text, tag), text.length);
}

function hashArray(members: readonly unknown[]): number {
  let hash: number = tags.array;
  for (const member of members) hash = mix(hash, hashData(member));
  return hash;
}

function hashUnordered(tag: number, members: Iterable<unknown>): number {
  let sum = 0;
  for (const member of members) sum = (sum + hashData(member)) | 0;
  return mix(tag, sum);
}

function hashFields(fields: Readonly<Record<string, unknown>>, hash = hashData): number {
  let sum = 0;
  for (const name in fields) {
    const value = fields[name];
    if (value !== undefined) sum = (sum + mix(hashText(tags.string, name), hash(value))) | 0;
  }
  return mix(tags.object, sum);
}
