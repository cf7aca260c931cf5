/** The JSON Schema of one fault, generated from the definitions that the fault reader uses. */

import type { Field } from "../../../sim/faults/field.ts";
import { type FaultKindName, faultKindNames, faultKinds } from "../../../sim/faults/kinds.ts";
import { disabledField } from "../../../sim/faults/shape.ts";
import {
  kindAliases,
  listEntryFields,
  timelineActions,
} from "../../../sim/faults/timeline-entry.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { numberPattern } from "../../../sim/parts/text/number-syntax.ts";
import { durationPattern, mapping, reference, text } from "./schema-parts.ts";

const timeText = (sign: string) => ({
  type: "string",
  pattern: `^\\s*${sign}${durationPattern}\\s*$`,
});

export const faultDefinitions = {
  time: { anyOf: [timeText("\\+?"), { const: 0 }] },
  signedTime: { anyOf: [timeText("[-+]?"), { const: 0 }] },
  target: {
    type: "string",
    minLength: 1,
    examples: [
      ...["leader", "follower", "followers", "leader:key-0", "index-leader", "index-leaders"],
      ...["routers", "metadata-servers", "stream-servers", "storage-a-1"],
      ...["leader-zone", "leader-region", "other-zones", "us-east-1"],
    ],
  },
  targets: {
    anyOf: [reference("target"), { type: "array", items: reference("target"), minItems: 1 }],
  },
};

const groups = { type: "array", items: reference("targets"), minItems: 2 };

const schemaByUnit: Readonly<Record<string, object>> = {
  µs: reference("signedTime"),
  "µs per second": { type: "integer", minimum: -999_999 },
  share: {
    anyOf: [
      { type: "number", minimum: 0, maximum: 1 },
      { type: "string", pattern: `^${numberPattern}\\s*%$` },
    ],
  },
  factor: { type: "number", minimum: 1 },
  "true or false": { type: "boolean" },
  "kind of message": { type: "string", minLength: 1 },
  name: reference("target"),
  places: reference("targets"),
  "groups of places": groups,
  "two groups of places": { ...groups, maxItems: 2 },
};

const described = (description: string, ...anyOf: readonly object[]) => ({ description, anyOf });

function describeAction(action: string) {
  const kind = kindAliases[action] ?? (action as FaultKindName);
  const { description } = faultKinds[kind];
  const fields: Readonly<Record<string, Field<unknown>>> = faultKinds[kind].fields;
  const [first, ...rest] = listEntryFields(kind).map((name) => [name, fields[name]!] as const);
  const { unit, whenAbsent } = first![1];
  const takesList = unit === "name" || action === "isolate";
  const main = described(
    action === "isolate"
      ? "Partitions these machines, zones or Regions from all others."
      : description,
    takesList ? reference("targets") : schemaByUnit[unit]!,
    ...(whenAbsent.kind === "refused" ? [] : [{ enum: ["all", true] }]),
  );
  const time = (description: string) => described(description, reference("time"));
  const required = rest.filter(([, field]) => field.whenAbsent.kind === "refused");
  return {
    ...mapping(`A fault of the kind ${kind}.`, {
      at: time("When the fault starts."),
      ...("until" in fields && {
        for: time("How long the fault lasts. Default: to the end; a restart is immediate."),
        until: time("When the fault ends."),
      }),
      ...Object.fromEntries(
        rest.map(([name, field]) => [name, described(field.meaning, schemaByUnit[field.unit]!)]),
      ),
      [action]: main,
      disabled: described(disabledField.meaning, { type: "boolean" }),
    }),
    required: ["at", action, ...required.map(([name]) => name)],
    not: { required: ["for", "until"] },
  };
}

const heal = {
  ...mapping("Ends faults that are active.", {
    at: described("When the faults end.", reference("time")),
    heal: described(
      "All faults, a kind of fault, or the target that an earlier fault names.",
      { enum: ["all", true] },
      reference("targets"),
    ),
  }),
  required: ["at", "heal"],
};

/** The kind decides the type of a field, so these schemas have only a description. */
function describeLongFormFields() {
  const fields = faultKindNames.flatMap((kind) =>
    Object.entries<Field<unknown>>(faultKinds[kind].fields).map(([name, { meaning }]) => ({
      kind,
      name,
      meaning,
    })),
  );
  return Object.fromEntries(
    [...groupBy(fields, ({ name }) => name)].map(([name, owners]) => {
      const lines = [...groupBy(owners, ({ meaning }) => meaning)].map(
        ([meaning, same]) => `${same.map(({ kind }) => kind).join(", ")}: ${meaning}`,
      );
      return [name, { description: lines.join("\n") }];
    }),
  );
}

const longForm = {
  type: "object",
  description: "A fault in the long form of a fault file, with kind, from and until.",
  properties: {
    kind: { description: "The kind of fault.", enum: faultKindNames },
    ...describeLongFormFields(),
    disabled: { description: disabledField.meaning },
  },
  required: ["kind"],
};

export const faultSchema = { anyOf: [...timelineActions.map(describeAction), heal, longForm] };

const operation = <Action extends string, Options extends object>(
  action: Action,
  value: object,
  options: Options,
) => ({
  ...mapping("A step of an operator.", {
    at: described("When the step starts.", reference("time")),
    ...({ [action]: value } as Record<Action, object>),
    ...options,
    disabled: described("Leaves out the step, and changes nothing else.", { type: "boolean" }),
  }),
  required: ["at", action],
});

const ringOptions = {
  streaming: described("Cassandra: whether the data moves first. Default true.", {
    type: "boolean",
  }),
  every: described("The time from one node to the next. Default 0s.", reference("time")),
};

export const operationSchemas = {
  join: operation(
    "join",
    described(
      "Nodes of the topology that start outside the ring and join it.",
      reference("targets"),
    ),
    ringOptions,
  ),
  remove: operation(
    "remove",
    described("Nodes that leave the ring.", reference("targets")),
    ringOptions,
  ),
  "switch-region": operation(
    "switch-region",
    text("The Region that all clients then use, or home for their own.", "home"),
    {},
  ),
};
