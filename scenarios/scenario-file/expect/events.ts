/** Reads `expect.events`: how often the protocol must take a step, or may take it. */

import { atMost } from "../../../properties/checks/finals/at-most.ts";
import { getSystemFamily } from "../../../sim/parts/settings/system-family.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { holds, reached } from "../../engine/scenario.ts";
import { isObject } from "../../inputs/parsing.ts";
import type { Entry } from "../entry.ts";
import { eventBoundsSchema, eventCountSchema, eventsBySystem } from "../schema/expect-schema.ts";
import type { FileExpectation } from "./metric-bounds.ts";

export function readEventCount(entry: Entry): FileExpectation {
  const { key } = entry;
  const owners = Object.entries(eventsBySystem).filter(([, marks]) => marks.has(key));
  const valid = Object.values(eventsBySystem).flatMap((marks) => [...marks.keys()]);
  const mark =
    owners[0]?.[1].get(key) ??
    entry.fail(`unknown event "${key}"${didYouMean(key, [...new Set(valid)])}`, "key");
  const { max, because } = isObject(entry.value) ? entry.fields(eventBoundsSchema) : {};
  if (isObject(entry.value) && max === undefined)
    entry.expected("a minimum such as 2, or {max: 0}");
  const limit = max?.number(eventBoundsSchema.properties.max);
  const { property } =
    limit === undefined
      ? reached(mark, entry.number(eventCountSchema))
      : holds(atMost(mark, limit, because?.line() ?? `The count of ${key} is at most ${limit}.`));
  // The check's name has the coverage mark, which results keep.
  const label = property.label ?? property.name.replace(mark, key);
  const expectation = holds(mark === key ? property : { ...property, label });
  return {
    entry,
    name: key,
    forSystem: ({ name }) =>
      owners.some(([owner]) => owner === getSystemFamily(name)) ? expectation : undefined,
  };
}
