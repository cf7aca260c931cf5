import { InvariantViolation } from "../assert.ts";
import { isSetup } from "../topology.ts";

/**
 * Plain data as a text that is equal exactly when the data are: object keys, Map entries and Set
 * members in a fixed order, whatever the order they were put in.
 * Throws an InvariantViolation for what is not plain data: functions, class instances, typed arrays.
 */
export function canonicalText(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value);
  if (typeof value !== "object" || value === null) return scalar(value);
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
  const { keys, labels } = layoutOf(value);
  let text = "{";
  for (let at = 0; at < keys.length; at++) {
    text += labels[at] + canonicalText((value as Readonly<Record<string, unknown>>)[keys[at]!]);
  }
  return `${text}}`;
}

/** How the fields of an object are written. */
interface Layout {
  /** As the object has them. */
  readonly found: readonly string[];
  /** In the order of the text. */
  readonly keys: readonly string[];
  /** What goes before each value. */
  readonly labels: readonly string[];
}

/**
 * The latest layouts, each in the place that its keys give it. Most objects of a state have one of a
 * few, and sorting and quoting names anew would take most of a fingerprint's time.
 */
const layouts = new Array<Layout | undefined>(256).fill(undefined);

function layoutOf(value: object): Layout {
  const found = Object.keys(value);
  const [first = "", last = ""] = [found[0], found[found.length - 1]];
  const place =
    (found.length * 37 + first.length * 11 + last.length * 5 + last.charCodeAt(0)) & 255;
  const known = layouts[place];
  if (known !== undefined && areSame(known.found, found)) return known;
  const fields = found.map((key) => ({ key, name: JSON.stringify(key) }));
  fields.sort((one, other) => byCodeUnits(one.name, other.name));
  const labels = fields.map(({ name }, at) => `${at === 0 ? "" : ","}${name}:`);
  const layout = { found, keys: fields.map(({ key }) => key), labels };
  layouts[place] = layout;
  return layout;
}

const areSame = (some: readonly string[], others: readonly string[]): boolean =>
  some.length === others.length && some.every((key, at) => key === others[at]);

export function isPlainObject(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}

export const className = (value: { constructor?: { readonly name: string } }): string =>
  value.constructor?.name ?? "object with a prototype of its own";

const mapEntries = (map: ReadonlyMap<unknown, unknown>): string[] =>
  [...map].map(([key, of]) => `${canonicalText(key)}=>${canonicalText(of)}`);

function scalar(value: unknown): string {
  if (typeof value === "function" || typeof value === "symbol") {
    throw new InvariantViolation(`expected plain data, got a ${typeof value}`);
  }
  return Object.is(value, -0) ? "-0" : String(value);
}

const byCodeUnits = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
