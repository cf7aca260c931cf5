/** Reads `ending` and `randomFaults`, which apply to the whole run. */

import { drawableKinds } from "../../properties/generators/fault-parameters.ts";
import { kindAliases } from "../../sim/faults/timeline-entry.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import type { CaseSetup, Scenario } from "../engine/scenario.ts";
import { isObject } from "../inputs/parsing.ts";
import type { Entry } from "./entry.ts";
import { limits } from "./limits.ts";
import { duration, mapping } from "./schema/schema-parts.ts";

export const endingSchema = mapping("What happens after the workload.", {
  drain: duration("The longest time for requests in flight to finish. 0s stops them."),
  settle: duration("The shortest idle time before the final reads."),
  read: {
    description:
      "If there are too many items, the final reads cover the written or the popular ones.",
    enum: ["written", "popular"],
  },
});

export function readEnding(entry: Entry | undefined): CaseSetup {
  const { drain, settle, read } = entry?.fields(endingSchema) ?? {};
  for (const each of [drain, settle])
    if (each && each.duration() > limits.duration)
      each.expected(`at most ${formatDuration(limits.duration)}`);
  const items = read?.oneOf(endingSchema.properties.read.enum, "written or popular");
  return {
    ...(drain && { drain: drain.duration() }),
    ...(settle && { settle: settle.duration() }),
    ...(items && { readsBackWrites: items === "written" }),
  };
}

/** An alias is accepted if the kind that it stands for can be drawn. */
const kindNames = [
  ...drawableKinds,
  ...Object.keys(kindAliases).filter((name) =>
    drawableKinds.some((it) => it === kindAliases[name]),
  ),
];

const intensity = {
  type: "number",
  description: "1 is the normal number of faults.",
  minimum: 0.01,
  maximum: 100,
} as const;

export const randomFaultsSchema = {
  ...mapping("Faults that the seed draws, besides those of the timeline.", {
    intensity,
    kinds: {
      type: "array",
      description: "The kinds to draw from.",
      items: { enum: kindNames },
      minItems: 1,
    },
  }),
};

export function readRandomFaults(entry: Entry | undefined): Pick<Scenario, "randomFaults"> {
  if (entry === undefined) return {};
  if (!isObject(entry.value)) entry.expected("keys such as {intensity: 1}");
  const fields = entry.fields(randomFaultsSchema);
  const kinds = fields.kinds
    ?.oneOrMore("a list such as [crash, cut]", kindNames.length)
    .map((each) => each.oneOf(kindNames, "a kind of fault"))
    .map((name) => drawableKinds.find((kind) => kind === (kindAliases[name] ?? name))!);
  return {
    randomFaults: {
      intensity: fields.intensity?.number(intensity) ?? 1,
      isRate: true,
      ...(kinds && { kinds: [...new Set(kinds)] }),
    },
  };
}
