/** Combines the reports of all threads into the text of the progress line. */

import type { Activity } from "../../sim/kernel/activity.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { printable } from "./printable.ts";

interface Position {
  readonly virtualTime: number;
  readonly events: number;
  readonly maxEvents?: number;
  /** The wall-clock time, in ms. */
  readonly at: number;
}

interface Step {
  readonly name: string;
  readonly done: number;
  readonly total: number;
  readonly at: number;
}

/** Thread 0 is the main thread. */
export type ProgressReport = { readonly thread: number } & (
  | { readonly title: string | undefined }
  | { readonly activity: Activity | undefined }
  | { readonly position: Position }
  | { readonly step: Step }
);

interface BusyThread {
  readonly since: number;
  readonly activity: Activity;
  readonly positions: Position[];
}

/** The speed is that of the last reports, about 20 seconds, because faults and backlogs change it. */
const maxPositions = 200;

/** A shorter measurement says little about the speed, and a shorter task cannot be read. */
const minMs = 500;

export class ProgressText {
  private readonly started: number;
  private readonly titles = new Map<number, string | undefined>();
  private readonly threads = new Map<number, BusyThread>();
  /** The first and the latest report of each thread's current step. */
  private readonly steps = new Map<number, readonly [Step, Step]>();

  constructor(started: number) {
    this.started = started;
  }

  add(report: ProgressReport, now: number): void {
    const { thread } = report;
    const { since = now, positions = [] } = this.threads.get(thread) ?? ({} as Partial<BusyThread>);
    if ("activity" in report) this.steps.delete(thread);
    if ("title" in report) this.titles.set(thread, report.title);
    else if ("step" in report) {
      const { step } = report;
      const [first = step] = this.steps.get(thread) ?? [];
      if (step.done === step.total) this.steps.delete(thread);
      else this.steps.set(thread, [first.name === step.name ? first : step, step]);
    } else if ("position" in report) {
      // One activity can consist of several simulations.
      if (report.position.events < (positions.at(-1)?.events ?? 0)) positions.length = 0;
      // The machines boot at time 0, which is slow if they have many initial items.
      if (positions[0]?.virtualTime === 0) positions.length = 0;
      if (positions.push(report.position) > maxPositions) positions.shift();
    } else if (report.activity === undefined) this.threads.delete(thread);
    else this.threads.set(thread, { since, activity: report.activity, positions: [] });
  }

  /** Describes the thread that has been busy longest, with as much detail as fits. */
  format(now: number, width: number): string {
    const seconds = Math.floor((now - this.started) / 1_000);
    const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    const [[thread, busy] = [0, undefined]] = this.threads;
    const title = this.titles.get(thread) ?? this.titles.get(0);
    const step = this.steps.get(thread);
    const isReadable = busy && (!title || now - busy.since >= minMs);
    const details = step
      ? describeStep(busy?.activity, ...step)
      : isReadable
        ? describeThread(busy)
        : [];
    const lines = [
      ...details.map((text) => join(title, text)),
      title ?? busy?.activity.phase ?? "working",
    ].map((text) => printable(`${clock} ${text}`));
    return lines.find(({ length }) => length <= width) ?? lines.at(-1)!.slice(0, width);
  }
}

/** Returns the seconds left, which are infinite if the speed is unknown. */
const estimate = (remaining: number, done: number, ms: number): number =>
  remaining > 0 && done > 0 && ms >= minMs
    ? remaining / (done / ms) / 1_000
    : Number.POSITIVE_INFINITY;

const describeLeft = (seconds: number) =>
  Number.isFinite(seconds) && `${formatTimeLeft(seconds)} left`;

function describeStep(
  activity: Activity | undefined,
  first: Step,
  { name, done, total, at }: Step,
) {
  const left = describeLeft(estimate(total - done, done - first.done, at - first.at));
  const text = join(name, `${Math.floor((100 * done) / total)}%`, left);
  return activity?.caseName ? [`${activity.caseName}: ${text}`, text] : [text];
}

/** Returns descriptions of decreasing length. */
function describeThread({ activity: { phase, caseName, until = 0 }, positions }: BusyThread) {
  const named = caseName === undefined ? phase : `${caseName}: ${phase}`;
  const [first, last] = [positions[0], positions.at(-1)];
  if (first === undefined || last === undefined) return [named, phase];
  const { virtualTime, events, maxEvents = 0, at } = last;
  const remaining = until - virtualTime;
  const toEnd = estimate(remaining, virtualTime - first.virtualTime, at - first.at);
  const toLimit = estimate(maxEvents - events, events - first.events, at - first.at);
  const left = remaining > 0 && describeLeft(Math.min(toEnd, toLimit));
  const time = formatSeconds(virtualTime) + (remaining > 0 ? ` of ${formatSeconds(until)}` : "");
  return [
    join(named, time, countOf(events, "event"), left),
    join(named, time, left),
    join(named, left),
    join(phase, left),
  ];
}

const join = (...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(", ");

const formatSeconds = (micros: number): string => `${(micros / 1e6).toFixed(1)} s`;

export function formatTimeLeft(seconds: number): string {
  if (seconds < 100) return `${Math.ceil(seconds)} s`;
  if (seconds < 6_000) return `${Math.ceil(seconds / 60)} min`;
  return `${(seconds / 3_600).toFixed(1)} h`;
}
