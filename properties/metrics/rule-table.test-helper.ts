/** Tests a rule with a table. Each row has the rule's arguments, followed by the expected result. */

import { inspect } from "node:util";
import test from "ava";

class Subset {
  readonly fields: object;

  constructor(fields: object) {
    this.fields = fields;
  }
}

/** Expects only these fields. A field that is `undefined` must be absent. */
export const like = (fields: object) => new Subset(fields);

/** Replaces no-break spaces, rounds away floating-point error and drops undefined fields. */
export function normalize(value: unknown): unknown {
  if (typeof value === "string") return value.replaceAll("\u00a0", " ");
  if (typeof value === "number") return Number(value.toPrecision(12));
  if (Array.isArray(value)) return value.map(normalize);
  if (value?.constructor !== Object) return value;
  const fields = Object.entries(value!).filter(([, each]) => each !== undefined);
  return Object.fromEntries(fields.map(([name, each]) => [name, normalize(each)]));
}

/** An expected result is a value, a regular expression or a call of `like`. */
export function testRule<Inputs extends unknown[]>(
  title: string,
  rule: (...inputs: Inputs) => unknown,
  rows: NoInfer<readonly (readonly [...Inputs, unknown])[]>,
): void {
  test(title, (t) => {
    for (const [index, row] of rows.entries()) {
      const [inputs, expected] = [row.slice(0, -1) as Inputs, row.at(-1)];
      const actual = normalize(rule(...inputs));
      const message = `row ${index + 1}: ${inspect(inputs, { depth: 1 })}`;
      if (expected instanceof Subset) t.like(actual, expected.fields, message);
      else if (expected instanceof RegExp) t.regex(actual as string, expected, message);
      else t.deepEqual(actual, normalize(expected), message);
    }
  });
}
