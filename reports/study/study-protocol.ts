/** The data that a study's page embeds for its charts. */

/** A tuple keeps the page small. `text` replaces a value that is not an exact observation. */
export type ChartRun = readonly [seed: number, value: number, isLowerBound?: 0 | 1, text?: string];

/** One metric at one point. The statistics cover every run, even if `runs` is a sample. */
export interface Spread {
  readonly min: number;
  readonly p50: number;
  readonly max: number;
  readonly medianText: string;
  readonly worstSeed: number;
  readonly runs: readonly ChartRun[];
}

export interface ChartMetric {
  readonly name: string;
  readonly label: string;
  readonly unit: string;
  /** In the order of the points. Null if no run of the point has the metric. */
  readonly spreads: readonly (Spread | null)[];
  /** The limits that apply to every run of a point, in the metric's unit. */
  readonly limits: readonly { readonly point: number; readonly value: number }[];
}

interface ChartPoint {
  readonly label: string;
  /** The label without the first varied value, and without the first two. */
  readonly series: string;
  readonly panel: string;
  /** The index of each varied value. */
  readonly position: readonly number[];
  readonly isBaseline: boolean;
  readonly replay: readonly [beforeSeed: string, afterSeed: string];
}

export interface VariedSetting {
  readonly name: string;
  readonly values: readonly string[];
}

export interface StudyData {
  /** The word for one run, such as "seed". */
  readonly runNoun: string;
  readonly vary: readonly VariedSetting[];
  readonly points: readonly ChartPoint[];
  readonly metrics: readonly ChartMetric[];
  /** The names of the metric of stale reads, and of the metrics to plot it against. */
  readonly tradeOff: readonly string[];
  readonly selected: { readonly point: number; readonly seed: number };
}
