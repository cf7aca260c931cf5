/** Building blocks of the scenario file's JSON Schema. */

import { numberPattern } from "../../../sim/parts/text/number-syntax.ts";

export const mapping = <const Properties extends object>(
  description: string,
  properties: Properties,
) => ({ type: "object", description, properties, additionalProperties: false }) as const;

export const integer = (description: string, minimum: number, maximum: number) =>
  ({ type: "integer", description, minimum, maximum }) as const;

export const text = (description: string, ...examples: readonly string[]) =>
  ({
    type: "string",
    description,
    minLength: 1,
    ...(examples.length > 0 && { examples }),
  }) as const;

export const durationPattern = `${numberPattern}\\s*(d|h|min|s|ms|us|µs)`;

export const duration = (description: string) =>
  ({ type: "string", description, pattern: `^\\s*${durationPattern}\\s*$` }) as const;

/** A list, or a single string that stands for a list of one. */
export const oneOrMore = <const One, const Item>(
  description: string,
  one: One,
  items: Item,
  maxItems: number,
) => ({ description, anyOf: [one, { type: "array", items, minItems: 1, maxItems }] }) as const;

export const reference = <Name extends string>(name: Name) =>
  ({ $ref: `#/definitions/${name}` }) as const;

export const toggle = (description: string) => ({ type: "boolean", description }) as const;

export const share = (description: string) =>
  ({ description, anyOf: [{ type: "string" }, { type: "number" }], examples: ["10%"] }) as const;
