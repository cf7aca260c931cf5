/** Reads `failureRates`, from which a fault matrix estimates the downtime per year. */

import { type FailureRates, matrixFaultKinds } from "../../properties/fault-matrix/matrix-types.ts";
import type { Entry } from "./entry.ts";
import { duration, mapping } from "./schema/schema-parts.ts";

const perYear = {
  type: "number",
  description: "Faults per year.",
  minimum: 0,
  maximum: 10_000,
} as const;

const rateSchema = {
  ...mapping("For each machine, link, zone or Region.", {
    perYear,
    repair: duration("The time to repair."),
  }),
  required: ["perYear", "repair"],
} as const;

export const failureRatesSchema = mapping(
  "How often faults occur, for the yearly downtime of --faults each.",
  Object.fromEntries(matrixFaultKinds.map((kind) => [kind, rateSchema])) as Record<
    keyof FailureRates,
    typeof rateSchema
  >,
);

export const readFailureRates = (section: Entry): FailureRates =>
  Object.fromEntries(
    Object.values(section.fields(failureRatesSchema)).map((entry) => {
      const fields = entry.fields(rateSchema);
      if (!fields.perYear || !fields.repair)
        return entry.expected("{ perYear: 2.8, repair: 30min }");
      const repair = fields.repair.duration() || fields.repair.expected("a duration above 0s");
      return [entry.key, { perYear: fields.perYear.number(perYear), repair }];
    }),
  );
