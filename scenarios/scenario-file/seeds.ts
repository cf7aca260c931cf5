import type { Scenario } from "../engine/scenario.ts";
import type { Entry } from "./entry.ts";
import { limits } from "./limits.ts";
import { seedCountSchema, seedRangePattern } from "./schema/schema.ts";

export function readSeeds(entry: Entry): Scenario["seeds"] {
  if (typeof entry.value === "number") return { first: 1, count: entry.number(seedCountSchema) };
  const what = `a number of seeds up to ${limits.seeds}, or a range such as 1..100`;
  const [, first, last] = new RegExp(seedRangePattern).exec(entry.string(what)) ?? [];
  const count = Number(last) - Number(first) + 1;
  return count >= 1 && count <= limits.seeds
    ? { first: Number(first), count }
    : entry.expected(what);
}
