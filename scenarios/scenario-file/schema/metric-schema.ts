/** The JSON Schema of `expect.metrics`. */

import { findOldName, misleadingNames } from "../../../properties/results/metric-aliases.ts";
import type { MetricRecord } from "../../../properties/results/metric-records/metric-record.ts";
import { boundedMetrics, describeMetric, errorCountPattern } from "../expect/metrics.ts";
import { duration, mapping, reference, text } from "./schema-parts.ts";

const bound = {
  count: { type: "integer", minimum: 0 },
  number: { type: "number", minimum: 0 },
  dollars: { type: "number", minimum: 0, description: "Dollars." },
  share: { type: ["string", "number"], description: "A share.", examples: ["99%"] },
  time: duration("A time."),
};

const explanations = {
  because: text("Why the bounds hold. The output shows it as the check's statement."),
  source: text("Where the bounds come from."),
  violated: text("Why this run must miss the bounds, as a control."),
};

const needsBound = { anyOf: [{ required: ["min"] }, { required: ["max"] }] };

const createBounds = (each: object) => ({
  ...mapping("Inclusive bounds.", { min: each, max: each, ...explanations }),
  ...needsBound,
});

const allowRatiosAndLists = (bounds: object) => {
  const anyOf = [bounds, ratioSchema];
  return { anyOf: [...anyOf, { type: "array", items: { anyOf }, minItems: 1 }] };
};

export const ratioSchema = {
  ...mapping("Inclusive bounds on the ratio to the same metric of an earlier case.", {
    relativeTo: text("The name of that case."),
    min: bound.number,
    max: bound.number,
    ...explanations,
  }),
  required: ["relativeTo"],
  ...needsBound,
};

export const boundsSchema = ({ unit }: MetricRecord) => createBounds(bound[unit]);

/** Hundreds of metrics share these few definitions. */
export const boundsDefinitions = Object.fromEntries(
  Object.entries(bound).map(([unit, each]) => [
    `${unit}Bounds`,
    allowRatiosAndLists(createBounds(each)),
  ]),
);

const errorCount = new RegExp(errorCountPattern);

/** A pattern accepts the old names without offering them for completion. */
function describeAliases(unit: string) {
  const aliases = Object.entries(boundedMetrics)
    .filter(([, record]) => record.unit === unit && !record.isPerRegion)
    .flatMap(([name]) => (findOldName(name) === name ? [] : findOldName(name)))
    .filter((name) => !misleadingNames.includes(name));
  const schema = { description: "A deprecated name.", ...reference(`${unit}Bounds`) };
  return aliases.length === 0 ? [] : [[`^(${aliases.join("|")})$`, schema] as const];
}

export const metricsSchema = {
  ...mapping(
    "Inclusive bounds on metrics.",
    Object.fromEntries(
      Object.entries(boundedMetrics)
        .filter(([name, { isPerRegion }]) => !isPerRegion && !errorCount.test(name))
        .map(([name, record]) => [
          name,
          { description: describeMetric(name, record), ...reference(`${record.unit}Bounds`) },
        ]),
    ),
  ),
  patternProperties: {
    ...Object.fromEntries(Object.keys(bound).flatMap(describeAliases)),
    [errorCountPattern]: { description: "The count of one error.", ...reference("countBounds") },
    "^[\\w-]+\\.\\w+$": {
      ...allowRatiosAndLists(createBounds({ type: ["string", "number"] })),
      description: "A metric of one Region, tenant or phase.",
    },
  },
};
