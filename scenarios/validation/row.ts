/**
 * A row of a validation table: a published value and the measurement to compare with it. Rows are
 * plain data, so they can be read from files.
 */

import type { Verdict } from "../../properties/results/verdict.ts";
import type { Estimate } from "./estimates.ts";

export interface Measurement {
  readonly model: string;
  /** Setting overrides for the model. */
  readonly with: Readonly<Record<string, string | number | boolean>>;
  /** The name of one of the model's metrics. */
  readonly measure: string;
  readonly samples: number;
}

export interface Row extends Measurement {
  /** Rows of one table are shown together. */
  readonly table: string;
  /** The row's label. */
  readonly row: string;
  /**
   * The expected value, in the metric's unit (like `tolerance`), or a measurement of another model
   * to compare with.
   */
  readonly published: number | Measurement;
  readonly tolerance: number;
  /** The tolerance for a lower value, if it differs from `tolerance`. */
  readonly toleranceBelow?: number;
  /** True if a parameter was fitted to this row, so that agreement is no independent evidence. */
  readonly calibration?: boolean;
  /** Why the model is known to miss this row. The row then does not affect the exit code. */
  readonly disagreement?: string;
  /** The measured value may deviate only in this direction. Defaults to both. */
  readonly side?: "above" | "below";
  readonly source: string;
}

export interface Table {
  readonly name: string;
  readonly title: string;
  /** `samples` defaults to the model's `usualSamples`. */
  readonly rows: readonly (Omit<Row, "table" | "samples"> & Partial<Pick<Row, "samples">>)[];
}

export type Rows = Table["rows"];

export interface CheckedRow {
  readonly row: Row;
  readonly unit: string;
  /** The published value or the other model's estimate. Undefined if that model had no data. */
  readonly expected: Estimate | undefined;
  /** Undefined if the run had no data for the metric. */
  readonly measured: Estimate | undefined;
  readonly verdict: Verdict;
}

/**
 * Returns "holds" if the difference between the measured and expected values is certainly within
 * the tolerance, and "broken" if it is certainly outside. Returns "unknown" if the confidence
 * intervals allow both, or if an estimate is missing.
 */
export function checkRow(
  {
    tolerance,
    toleranceBelow = tolerance,
    side,
  }: Pick<Row, "tolerance" | "toleranceBelow" | "side">,
  expected: Estimate | undefined,
  measured: Estimate | undefined,
): Verdict {
  if (expected === undefined || measured === undefined) return "unknown";
  const [min, max] = [side === "above" ? 0 : -toleranceBelow, side === "below" ? 0 : tolerance];
  const [minError, maxError] = [measured.from - expected.until, measured.until - expected.from];
  if (minError >= min && maxError <= max) return "holds";
  return maxError < min || minError > max ? "broken" : "unknown";
}

export const isKnownDisagreement = ({ row, verdict }: CheckedRow): boolean =>
  verdict === "broken" && row.disagreement !== undefined;
