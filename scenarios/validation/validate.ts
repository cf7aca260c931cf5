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

/**
 * Returns every row with its measured value, in order. Measurements that need the same run share
 * it.
 *
 * @throws RangeError with a user-facing message if the settings are inconsistent
 */
export function validate(
  { seed, rows }: ValidationOptions,
  onProgress: (row: Row) => void = () => {},
): readonly CheckedRow[] {
  const runs = new Map<string, ResolvedMeasurement[]>();
  for (const row of rows) {
    for (const measurement of listMeasurements(row)) {
      const model = validationModels[measurement.model]!;
      const config = resolveModelConfig(model, measurement.with);
      const key = runKey(measurement, model);
      runs.set(key, [...(runs.get(key) ?? []), { row, measurement, model, config }]);
    }
  }
  const estimates = new Map<Measurement, Estimate | undefined>();
  for (const group of runs.values()) {
    const { row, measurement: first, model, config } = group[0]!;
    onProgress(row);
    const run: unknown = model.run(config, { samples: first.samples, seed });
    for (const { measurement, config: ownConfig } of group) {
      estimates.set(measurement, model.measures[measurement.measure]!.of(run, ownConfig));
    }
  }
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
