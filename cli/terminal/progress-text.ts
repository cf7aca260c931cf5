/** Combines the reports of all threads into the text of the progress line. */

import type { Activity } from "../../sim/kernel/activity.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { printable } from "./printable.ts";

interface Position {
  readonly virtualTime: number;
  readonly events: number;
  /** The wall-clock time, in ms. */
  readonly at: number;
}

/** Thread 0 is the main thread. */
export type ProgressReport = { readonly thread: number } & (
  | { readonly title: string | undefined }
  | { readonly activity: Activity | undefined }
  | { readonly position: Position }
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

  constructor(started: number) {
    this.started = started;
  }

  add(report: ProgressReport, now: number): void {
    const { thread } = report;
    const { since = now, positions = [] } = this.threads.get(thread) ?? ({} as Partial<BusyThread>);
    if ("title" in report) this.titles.set(thread, report.title);
    else if ("position" in report) {
      // One activity can consist of several simulations.
      if (report.position.events < (positions.at(-1)?.events ?? 0)) positions.length = 0;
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
    const details = busy && (!title || now - busy.since >= minMs) ? describeThread(busy) : [];
    const lines = [
      ...details.map((text) => join(title, text)),
      title ?? busy?.activity.phase ?? "working",
    ].map((text) => printable(`${clock} ${text}`));
    return lines.find(({ length }) => length <= width) ?? lines.at(-1)!.slice(0, width);
  }
}

/** Returns descriptions of decreasing length. */
function describeThread({ activity: { phase, caseName, until = 0 }, positions }: BusyThread) {
  const named = caseName === undefined ? phase : `${caseName}: ${phase}`;
  const [first, last] = [positions[0], positions.at(-1)];
  if (first === undefined || last === undefined) return [named, phase];
  const { virtualTime, events, at } = last;
  const remaining = until - virtualTime;
  const speed = at - first.at < minMs ? 0 : (virtualTime - first.virtualTime) / (at - first.at);
  const left = remaining > 0 && speed > 0 && `${formatTimeLeft(remaining / speed / 1_000)} left`;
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
