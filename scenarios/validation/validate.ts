/**
 * Runs the measurements of validation rows. It is pure: the same rows and seed give the same
 * results.
 */

import { defaults, type Settings } from "../../sim/parts/settings/setting.ts";
import { type Estimate, exactEstimate } from "./estimates.ts";
import type { AnyModel } from "./model.ts";
import { validationModels } from "./models.ts";
import { type CheckedRow, checkRow, type Measurement, type Row } from "./row.ts";

export interface ValidationOptions {
  readonly seed: number;
  readonly rows: readonly Row[];
}

interface ResolvedMeasurement {
  readonly row: Row;
  readonly measurement: Measurement;
  readonly model: AnyModel;
  readonly config: Readonly<Record<string, unknown>>;
}

/** The measurements that share one run of their model. */
export type MeasurementGroup = readonly ResolvedMeasurement[];

/** One for each measurement of a group. It is undefined if the run had no data for it. */
export type Estimates = readonly (Estimate | undefined)[];

/** @throws RangeError with a user-facing message if the settings are inconsistent */
export function groupMeasurements(rows: readonly Row[]): readonly MeasurementGroup[] {
  const measurements = rows.flatMap((row) =>
    listMeasurements(row).map((measurement) => {
      const model = validationModels[measurement.model]!;
      return { row, measurement, model, config: resolveModelConfig(model, measurement.with) };
    }),
  );
  return [...Map.groupBy(measurements, (each) => runKey(each.measurement, each.model)).values()];
}

export function measureGroup(group: MeasurementGroup, seed: number): Estimates {
  const { measurement: first, model, config } = group[0]!;
  const run: unknown = model.run(config, { samples: first.samples, seed });
  return group.map((each) => model.measures[each.measurement.measure]!.of(run, each.config));
}

/** Returns every row with its measured value, in order. */
export function checkRows(
  rows: readonly Row[],
  groups: readonly MeasurementGroup[],
  results: readonly Estimates[],
): readonly CheckedRow[] {
  const estimates = new Map(
    groups.flatMap((group, index) =>
      group.map(({ measurement }, at) => [measurement, results[index]![at]] as const),
    ),
  );
  return rows.map((row): CheckedRow => {
    const { published, model, measure } = row;
    const expected =
      typeof published === "number" ? exactEstimate(published) : estimates.get(published);
    const measured = estimates.get(row);
    const { unit } = validationModels[model]!.measures[measure]!;
    return { row, unit, expected, measured, verdict: checkRow(row, expected, measured) };
  });
}

const listMeasurements = (row: Row): readonly Measurement[] =>
  typeof row.published === "number" ? [row] : [row, row.published];

/**
 * Returns a key that is equal for measurements that can share a run. It uses the settings as
 * written, in the model's order, except those that affect only the metrics (`model.measured`).
 */
function runKey(measurement: Measurement, model: AnyModel): string {
  const names = Object.keys(model.settings).filter((name) => !model.measured.includes(name));
  const values = names.map((name) => measurement.with[name]);
  return JSON.stringify([measurement.model, measurement.samples, values]);
}

/** @throws RangeError if a setting's value is invalid or the settings are inconsistent */
export function resolveModelConfig(
  { settings, refuse }: AnyModel,
  overrides: Measurement["with"],
): Readonly<Record<string, unknown>> {
  const config: Record<string, unknown> = { ...defaults(settings) };
  for (const [name, value] of Object.entries(overrides)) {
    const parsed = (settings as Settings)[name]!.parse(String(value));
    if (!("value" in parsed)) {
      throw new RangeError(
        `invalid value ${JSON.stringify(value)} for "${name}": expected ${parsed.expected}`,
      );
    }
    config[name] = parsed.value;
  }
  const problem = refuse?.(config);
  if (problem !== undefined) throw new RangeError(problem);
  return config;
}
