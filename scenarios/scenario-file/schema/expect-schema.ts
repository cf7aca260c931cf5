/** The JSON Schema of `expect`. */

import { matrixFaultKinds } from "../../../properties/fault-matrix/matrix-types.ts";
import { listedSystems } from "../../systems/registry/databases.ts";
import { metricsSchema } from "./metric-schema.ts";
import { duration, integer, mapping, oneOrMore, text } from "./schema-parts.ts";

const parseEvents = (list: string): ReadonlyMap<string, string> =>
  new Map(
    list.split(/\s+/).map((entry) => {
      const [name, mark = name] = entry.split("=");
      return [name!, mark!];
    }),
  );

/** For each database, maps each event to its coverage mark. */
export const eventsBySystem = Object.fromEntries(
  listedSystems.map(({ name, events }) => [name, parseEvents(events)]),
);

export const eventCountSchema = integer("The minimum count.", 1, 1e9);

export const eventBoundsSchema = {
  ...mapping("A limit on the count.", {
    max: integer("The maximum count.", 0, 1e9),
    because: text("Why the limit holds."),
  }),
  required: ["max"],
};

const throttlingReasons = (direction: "Read" | "Write") => ({
  description: `The reason of a throttled ${direction.toLowerCase()}. By default, there is none.`,
  enum: (["Table", "Index"] as const).flatMap((resource) =>
    (
      [
        "ProvisionedThroughput",
        "KeyRangeThroughput",
        "AccountLimit",
        "MaxOnDemandThroughput",
      ] as const
    ).map((limit) => `${resource}${direction}${limit}Exceeded` as const),
  ),
});

export const throttlingErrorsSchema = {
  ...mapping("The error that every throttled DynamoDB request gets.", {
    exception: {
      description: "The name of the exception.",
      enum: [
        "ProvisionedThroughputExceededException",
        "ThrottlingException",
        "RequestLimitExceeded",
      ],
    },
    read: throttlingReasons("Read"),
    write: throttlingReasons("Write"),
    within: duration("The longest time until the client has the error."),
  }),
  required: ["exception", "within"],
};

const check = text(
  "The name of a check.",
  "linearizable",
  "acknowledged-writes-survive",
  "no-stale-reads",
  "no-lost-updates",
);

const faultKind = { description: "A kind of fault.", enum: matrixFaultKinds };

export const maxChecks = 50;

export const expectSchema = mapping(
  "What must be true. Each system's guarantees are always checked.",
  {
    holds: oneOrMore("Checks that must pass.", check, check, maxChecks),
    violated: {
      description: "Checks or bounds that must fail, as a list or as a mapping to the reasons.",
      anyOf: [
        ...oneOrMore("", check, check, maxChecks).anyOf,
        { type: "object", additionalProperties: text("Why it fails.") },
      ],
    },
    because: text("Why the checks in the list under violated fail."),
    maxOutage: duration(
      "The longest allowed write outage, except on the minority side of a network partition.",
    ),
    writesResumeWithin: duration("Like maxOutage, but from the start of the first fault."),
    survives: oneOrMore(
      "The kinds of generated fault that must lose no write and meet the limits.",
      faultKind,
      faultKind,
      maxChecks,
    ),
    throttlingErrors: throttlingErrorsSchema,
    metrics: metricsSchema,
    events: {
      type: "object",
      description: "How often protocol steps occur. The run is unknown if it misses a minimum.",
      propertyNames: {
        enum: [...new Set(Object.values(eventsBySystem).flatMap((each) => [...each.keys()]))],
      },
      additionalProperties: { anyOf: [eventCountSchema, eventBoundsSchema] },
    },
  },
);
