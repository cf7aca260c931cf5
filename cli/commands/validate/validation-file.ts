/** Reads a user's validation rows, in the format of `parameters` in `quorate validate --json`. */

import { resolve } from "node:path";
import * as v from "valibot";
import { isObject } from "../../../scenarios/inputs/parsing.ts";
import { maxSamples } from "../../../scenarios/validation/model.ts";
import { validationModels } from "../../../scenarios/validation/models.ts";
import type { Measurement, Row } from "../../../scenarios/validation/row.ts";
import {
  resolveModelConfig,
  type ValidationOptions,
} from "../../../scenarios/validation/validate.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import {
  count,
  integerInRange,
  listOf,
  objectSchema,
  oneOfThese,
  parseJson,
  parseWithSchema,
  text,
} from "../../files/file-schemas.ts";
import { readText } from "../../files/text-file.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";

const finite = v.custom<number>((value) => Number.isFinite(value), "a number");
const nonNegative = v.custom<number>((value) => Number(value) >= 0, "a number of at least 0");

/** One measurement: `with` overrides the model's settings, and `measure` names the metric. */
const metricFields = {
  model: oneOfThese(Object.keys(validationModels)),
  with: v.optional(
    v.custom<Measurement["with"]>(isSettings, "an object whose values are strings or numbers"),
    {},
  ),
  measure: text,
  samples: v.exactOptional(integerInRange(1, maxSamples)),
};

/**
 * The schema of one row. `row` is its label, and `published` is the expected value. `side`, if set,
 * is the only direction in which the measured value may deviate.
 */
const rowFields = {
  ...metricFields,
  table: v.optional(text, "your rows"),
  row: text,
  published: v.union([finite, objectSchema(metricFields)], "a number or a metric of another model"),
  tolerance: nonNegative,
  toleranceBelow: v.exactOptional(nonNegative),
  calibration: v.exactOptional(v.boolean("true or false")),
  disagreement: v.exactOptional(text),
  side: v.exactOptional(oneOfThese(["above", "below"])),
  source: v.optional(text, "your own"),
};

const fileFields = { seed: v.optional(count, 1), rows: listOf(objectSchema(rowFields)) };

/**
 * @throws UsageError that names the invalid field, the expected value and the nearest valid name
 */
export function readParameters(io: Io, path: string): ValidationOptions {
  const document = parseJson(readFile(io, path), path);
  // The complete output of `--json` is also accepted.
  const input =
    isObject(document) && isObject(document.parameters) ? document.parameters : document;
  if (Array.isArray(input)) {
    throw new UsageError(
      `${path} contains an array: expected an object with that array under "rows"`,
    );
  }
  const { seed, rows } = parseWithSchema(objectSchema(fileFields), input, path);
  if (rows.length === 0)
    throw new UsageError(`${path} has no rows: expected at least one under "rows"`);
  rejectUnknownFields(input, fileFields, path);
  return {
    seed,
    rows: rows.map((each, index) => {
      const where = `${path}: rows[${index}], "${each.row}"`;
      rejectUnknownFields(
        (input as { readonly rows: readonly unknown[] }).rows[index],
        rowFields,
        where,
      );
      const metric = validateMetric(each, where);
      return { ...each, ...metric, published: validatePublished(each, metric, where) };
    }),
  };
}

/** Rejects unknown fields. Otherwise a misspelled optional field would be silently ignored. */
function rejectUnknownFields(values: unknown, known: object, where: string): void {
  const unknown = Object.keys(values as object).find((name) => !Object.hasOwn(known, name));
  if (unknown === undefined) return;
  throw new UsageError(
    `${where}: unknown field "${unknown}"${didYouMean(unknown, Object.keys(known))}`,
  );
}

const getUnit = ({ model, measure }: Measurement): string =>
  validationModels[model]!.measures[measure]!.unit;

/** Returns the published value after checking that it is valid for the metric's unit. */
function validatePublished(
  {
    published,
    tolerance,
    toleranceBelow = 0,
  }: Pick<Row, "tolerance" | "toleranceBelow"> & { readonly published: number | MetricSpec },
  metric: Measurement,
  where: string,
): Row["published"] {
  const unit = getUnit(metric);
  if (typeof published !== "number") {
    const other = validateMetric(published, `${where}, published`);
    if (getUnit(other) === unit) return other;
    throw new UsageError(
      `${where}: cannot compare ${metric.measure} with ${other.measure}: expected metrics with the same unit`,
    );
  }
  for (const [name, value] of Object.entries({ published, tolerance, toleranceBelow })) {
    if (unit !== "share" || (value >= 0 && value <= 1)) continue;
    throw new UsageError(
      `${where}: "${name}" is ${value}, but ${metric.measure} is a fraction: expected a number from 0 to 1`,
    );
  }
  return published;
}

function readFile(io: Io, path: string): string {
  try {
    return readText(resolve(io.directory, path));
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${describeSystemError(error)}`);
  }
}

type MetricSpec = Omit<Measurement, "samples"> & Partial<Pick<Measurement, "samples">>;

/** Validates a metric specification. The number of samples defaults to that of the model. */
function validateMetric(
  { model: name, with: values, measure, samples }: MetricSpec,
  where: string,
): Measurement {
  const model = validationModels[name]!;
  const { measures, settings, usualSamples } = model;
  if (!Object.hasOwn(measures, measure)) {
    throw new UsageError(
      `${where}: ${name} has no measure "${measure}"${didYouMean(measure, Object.keys(measures))}`,
    );
  }
  const unknown = Object.keys(values).find((each) => !Object.hasOwn(settings, each));
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, Object.keys(settings));
    throw new UsageError(`${where}: ${name} has no setting "${unknown}"${hint}`);
  }
  try {
    resolveModelConfig(model, values);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new UsageError(`${where}: ${error.message}`);
  }
  return { model: name, with: values, measure, samples: samples ?? usualSamples };
}

function isSettings(value: unknown): boolean {
  const kinds = ["string", "number", "boolean"];
  return isObject(value) && Object.values(value).every((each) => kinds.includes(typeof each));
}
