import type {
  MetricName,
  TimeMetricName,
} from "../../../properties/results/metric-records/metric-records.ts";

/** An entry of `expect.metrics`. */
export type ExpectedBounds<Value> = {
  /** The inclusive lower bound. A time or a share is text, such as "2s" or "99%". */
  readonly min?: number | Value | string;
  /** The inclusive upper bound. A time or a share is text, such as "2s" or "99%". */
  readonly max?: number | Value | string;
  /** The name of an earlier case. The bounds then apply to the ratio to its metric. */
  readonly relativeTo?: string;
  /** Why the bounds hold. The output shows it as the check's statement. */
  readonly because?: string;
  /** Where the bounds come from. */
  readonly source?: string;
  /** Why this run must miss the bounds, as a control. */
  readonly violated?: string;
} & (number extends Value
  ? unknown
  :
      | { readonly min?: Value | string; readonly max?: Value | string }
      | { readonly relativeTo: string });

/** Bounds by metric. A prefix selects a Region, tenant or phase. Only `Listed` names need none. */
export type ExpectedMetrics<Listed = MetricName> = {
  readonly [Name in
    | Extract<
        MetricName,
        Listed | `${"rejected" | "failed"}With${string}` | `throttled${"Table" | "Index"}${string}`
      >
    | `${string}.${MetricName}`]?:
    | ExpectedBounds<Name extends TimeMetricName ? never : number>
    | readonly ExpectedBounds<Name extends TimeMetricName ? never : number>[];
};
