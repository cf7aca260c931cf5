/** A chart over simulated time, as plain data. The same code draws it in Node and in a browser. Times are in µs. */

export interface Span {
  readonly from: number;
  readonly until: number;
}

/** The name of a color variable in `style/theme.ts`, such as "ok", "failed" or "b0". */
export type Tone = string;

export interface Chart {
  /** Unique in its case. It also names exported files. */
  readonly id: string;
  readonly title: string;
  /** The time range before any zoom. */
  readonly span: Span;
  /** Stacked from top to bottom, above one time axis. */
  readonly rows: readonly Row[];
  /** Shaded behind all rows, such as faults. */
  readonly bands?: readonly Interval[];
  readonly markers?: readonly Marker[];
}

export interface Interval extends Span {
  readonly label: string;
  readonly tone: Tone;
}

export interface Marker {
  readonly at: number;
  readonly label: string;
  readonly tone?: Tone;
}

export type Row = SeriesRow | LaneRow | RequestRow | MessageRow;

interface RowBase {
  readonly label: string;
  /** A short finding next to the label, such as "56 % served". */
  readonly note?: string;
  /** Labeled brackets above the row, such as outages. */
  readonly brackets?: readonly Interval[];
  readonly markers?: readonly Marker[];
}

export interface SeriesRow extends RowBase {
  readonly kind: "series";
  /** "µs" is formatted as a duration. Any other unit is shown as it is. */
  readonly unit: string;
  readonly isLogarithmic?: boolean;
  /** The top of the scale, so that cases can share one. By default, the scale fits the view. */
  readonly max?: number;
  readonly series: readonly Series[];
}

export interface Series {
  readonly name: string;
  readonly tone: Tone;
  /** A value holds until the next time, except with "line" and "points". Areas are stacked, and a limit is dashed. */
  readonly style: "step" | "area" | "limit" | "line" | "points";
  readonly times: readonly number[];
  /** Null leaves a gap, or ends the last step. */
  readonly values: readonly (number | null)[];
}

/** The states of one thing, such as a replica. */
export interface LaneRow extends RowBase {
  readonly kind: "lane";
  readonly intervals: readonly Interval[];
}

/** Computed from the case's requests for each view: as bins, or one by one if few are visible. */
export interface RequestRow extends RowBase {
  readonly kind: "outcomes" | "latency";
  readonly access?: "read" | "write";
  /** By default, all clients. */
  readonly clients?: readonly string[];
}

/** One lane for each role, with the messages of the selected request or of a short view. */
export interface MessageRow extends RowBase {
  readonly kind: "messages";
}
