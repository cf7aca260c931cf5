/** A chart over simulated time, as plain data. The same code draws it in Node and in a browser. Times are in µs. */

import type { MarkupPart } from "../text/escape.ts";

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
  /** Makes `span` a range of durations, as in a distribution. Such a chart does not zoom. */
  readonly axis?: { readonly label: string; readonly isLogarithmic?: boolean };
  /** Stacked from top to bottom, above one time axis. */
  readonly rows: readonly Row[];
  /** Shaded behind all rows, such as faults. */
  readonly bands?: readonly Interval[];
  readonly markers?: readonly Marker[];
}

interface Shape {
  readonly label: string;
  /** The tooltip, if it says more than the label. */
  readonly detail?: string;
  /** The ID of the request that a click selects. */
  readonly op?: number;
}

export interface Interval extends Span, Shape {
  readonly tone: Tone;
  /** The meaning of the tone in a lane, such as "leader". */
  readonly legend?: string;
}

export interface Marker extends Shape {
  readonly at: number;
  readonly tone?: Tone;
}

export type Row = SeriesRow | LaneRow | RequestRow | MessageRow;

interface RowBase {
  readonly label: string;
  /** A short finding next to the label, such as "56 % served". */
  readonly note?: string;
  /** The part of the note that states the result, which is drawn in color. */
  readonly emphasis?: string;
  /** In pixels, without labels. */
  readonly height?: number;
  /** The row is drawn only after a zoom, or with a selected request. */
  readonly isDetail?: boolean;
  /** Labeled brackets above the row, such as outages. */
  readonly brackets?: readonly Interval[];
  readonly markers?: readonly Marker[];
}

export interface SeriesRow extends RowBase {
  readonly kind: "series";
  /** "µs" is formatted as a duration. Any other unit is shown as it is. */
  readonly unit: string;
  readonly isLogarithmic?: boolean;
  /** The scale reaches at least this value, so that cases can share one. A higher limit is only named. */
  readonly max?: number;
  /** A logarithmic scale reaches down to at least this value. */
  readonly min?: number;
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
  /** The request of each point, which a click selects. */
  readonly ops?: readonly number[];
}

/** The states of one thing, such as a replica. */
export interface LaneRow extends RowBase {
  readonly kind: "lane";
  readonly intervals: readonly Interval[];
  /** The replication group. It is named above its lanes if the chart has several. */
  readonly group?: string;
  /** Stacks overlapping intervals, which must be in order of their start. */
  readonly isPacked?: boolean;
}

/** Computed from the case's requests for each view: as bins, or one by one if few are visible. */
export interface RequestRow extends RowBase {
  readonly kind: "outcomes" | "latency";
  readonly access?: "read" | "write";
  readonly max?: number;
  /** An index into `requestClasses`. */
  readonly requestClass?: number;
  /** By default, all clients. */
  readonly clients?: readonly string[];
}

/** One lane for each role, with the messages of the selected request or of a short view. */
export interface MessageRow extends RowBase {
  readonly kind: "messages";
  /** Set once the row is drawn. */
  readonly intervals?: readonly Interval[];
}

/** The place of a row in its chart, in pixels. */
export interface RowFrame {
  readonly span: Span;
  readonly width: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  /** Returns the position of a time, between `left` and `right`. */
  readonly x: (time: number) => number;
  /** The ID of the selected request. */
  readonly op: number | undefined;
}

export interface Drawing {
  readonly body: MarkupPart;
  /** What a row of messages drew, for its CSV file. */
  readonly intervals?: readonly Interval[];
  readonly height: number;
}
