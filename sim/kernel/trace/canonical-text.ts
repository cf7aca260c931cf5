import { InvariantViolation } from "../assert.ts";
import { isSetup } from "../topology.ts";

/** A key with this prefix marks an object and is not data. Unlike a symbol, it reaches other threads. */
export const markPrefix = "\0mark:";

/**
 * Serializes plain data so that two strings are equal exactly when the data is equal. Object keys,
 * Map entries and Set members are sorted. Throws InvariantViolation for functions, class instances
 * and typed arrays.
 */
export function canonicalText(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return formatScalar(value);
  if (Array.isArray(value)) return `[${value.map(canonicalText).join(",")}]`;
  if (value instanceof Map) return `Map{${mapEntries(value).sort(byCodeUnits).join(",")}}`;
  if (value instanceof Set) {
    return `Set{${[...value].map(canonicalText).sort(byCodeUnits).join(",")}}`;
  }
  if (isSetup(value)) return "setup";
  if (!isPlainObject(value)) {
    throw new InvariantViolation(
      `expected plain data (objects, arrays, Map, Set), got a ${className(value)}`,
    );
  }
  const { keys, labels } = getLayout(value);
  let text = "{";
  for (let at = 0; at < keys.length; at++) {
    text += labels[at] + canonicalText((value as Readonly<Record<string, unknown>>)[keys[at]!]);
  }
  return `${text}}`;
}

/** The precomputed serialization of an object's keys. */
interface Layout {
  /** The keys in the object's own order. */
  readonly found: readonly string[];
  /** The keys in sorted order. */
  readonly keys: readonly string[];
  /** The text that precedes each value. */
  readonly labels: readonly string[];
}

/**
 * A direct-mapped cache of recent layouts. Most objects in a state share a few layouts, and sorting
 * and quoting the keys each time would dominate the cost of a fingerprint.
 */
const layouts = new Array<Layout | undefined>(256).fill(undefined);

function getLayout(value: object): Layout {
  const found = Object.keys(value);
  const [first = "", last = ""] = [found[0], found[found.length - 1]];
  // A cheap hash of the key list selects the cache slot. A collision only causes a cache miss.
  const slot = (found.length * 37 + first.length * 11 + last.length * 5 + last.charCodeAt(0)) & 255;
  const cached = layouts[slot];
  if (cached !== undefined && areSameKeys(cached.found, found)) return cached;
  const fields = found
    .filter((key) => !key.startsWith(markPrefix))
    .map((key) => ({ key, name: JSON.stringify(key) }));
  fields.sort((one, other) => byCodeUnits(one.name, other.name));
  const labels = fields.map(({ name }, at) => `${at === 0 ? "" : ","}${name}:`);
  const layout = { found, keys: fields.map(({ key }) => key), labels };
  layouts[slot] = layout;
  return layout;
}

const areSameKeys = (some: readonly string[], others: readonly string[]): boolean =>
  some.length === others.length && some.every((key, at) => key === others[at]);

export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

export const className = (value: { constructor?: { readonly name: string } }): string =>
  value.constructor?.name ?? "value with a custom prototype";

const mapEntries = (map: ReadonlyMap<unknown, unknown>): string[] =>
  [...map].map(([key, entryValue]) => `${canonicalText(key)}=>${canonicalText(entryValue)}`);

function formatScalar(value: unknown): string {
  if (typeof value === "function" || typeof value === "symbol") {
    throw new InvariantViolation(`expected plain data, got a ${typeof value}`);
  }
  return Object.is(value, -0) ? "-0" : String(value);
}

const byCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
