/**
 * Which intervals a report draws message by message: around what went wrong, else around what
 * the system calls a highlight, else an ordinary interval. Drawn by running again, so that
 * a run which nobody looks at pays nothing.
 */

import {
  type Interval,
  recordWindow,
  type WindowRecorder,
} from "../../../properties/recorders/window-recorder.ts";
import type { PropertyResult, StatusInterval } from "../../../properties/result.ts";
import { checksOf } from "../../../properties/system-checks.ts";
import { isWrite, type Operation } from "../../../sim/client/history.ts";
import type { Assembled } from "./assemble.ts";

interface MarkLeft {
  readonly name: string;
  readonly at: number;
  readonly role: string;
}

/** What the roles were, and the marks that they left. */
interface Seen {
  readonly marks: readonly MarkLeft[];
  readonly statuses: readonly Pick<StatusInterval, "role">[];
}

/** Their recorders, to be told of the same run once more. */
export function closeUps(
  assembled: Assembled,
  properties: readonly PropertyResult[],
  { marks, statuses }: Seen,
  load: readonly Operation[],
): readonly CloseUp[] {
  const { system, placements } = assembled;
  const { messageGroup, member } = checksOf(system);
  const shown = new Set(statuses.map(({ role }) => role));
  const drawing = {
    placements,
    shown,
    ...(messageGroup && { messageGroup }),
    ...(member && { member }),
  };
  return intervals(assembled, properties, marks, load).map((interval) => ({
    recorder: recordWindow(interval, drawing),
    // A little more, so that what was sent in it arrives.
    until: interval.until + 5_000,
  }));
}

export interface CloseUp {
  readonly recorder: WindowRecorder;
  /** The run has to be watched again up to here. */
  readonly until: number;
}

function intervals(
  { system, schedule, faults, phases }: Assembled,
  properties: readonly PropertyResult[],
  marks: readonly MarkLeft[],
  load: readonly Operation[],
): Interval[] {
  const chosen: Interval[] = [];
  const broken = properties.filter(({ verdict, at }) => verdict === "broken" && at !== undefined);
  const wrong = broken.find(({ expected }) => expected === "holds") ?? broken[0];
  if (wrong?.at !== undefined) {
    const before = wrong.at - beginningOf(wrong.operations, wrong.at, load);
    const interval = around(wrong.at, before, 4_000, `${wrong.name} is broken`);
    chosen.push({ ...interval, request: wrong.operations.at(-1) });
  }
  const firstFault = faults[0]?.from ?? phases.loadEnds;
  for (const { mark, words } of schedule.length === 0 ? [] : (checksOf(system).highlights ?? [])) {
    const found = marks.find(({ name, at }) => name === mark && at > firstFault);
    // What is in an interval that is drawn already needs no other.
    if (found === undefined || chosen.some((one) => isIn(found.at, one))) continue;
    const interval = around(found.at, 3_000, 9_000, `${found.role} ${words}`);
    chosen.push({ ...interval, role: found.role });
  }
  const ordinary = Math.floor(Math.min(firstFault, phases.loadEnds) / 2);
  const asked = requestAfter(ordinary, load);
  chosen.push(
    asked === undefined
      ? around(ordinary, 0, 12_000, "an ordinary moment")
      : {
          ...around(asked.invoked, 100, 11_900, `an ordinary request, r${asked.request}`),
          request: asked.request,
        },
  );
  return chosen.slice(0, 3);
}

const isIn = (at: number, { from, until }: Interval): boolean => at >= from && at <= until;

/** Longer intervals than this have more messages than a picture. */
const mostBefore = 50_000;

/** Of the earliest operation that shows a violation, among those near enough to be drawn with it. */
function beginningOf(shown: readonly number[], at: number, load: readonly Operation[]): number {
  const begins = load.flatMap(({ request, invoked }) =>
    shown.includes(request) && invoked < at && at - invoked < mostBefore ? [invoked - 500] : [],
  );
  return Math.min(at - 12_000, ...begins);
}

/** The next one that shows most of the protocol: a transaction, else a write, else whatever comes. */
function requestAfter(instant: number, load: readonly Operation[]): Operation | undefined {
  const next = load.filter(({ invoked, retryOf }) => invoked >= instant && retryOf === undefined);
  return next.find(({ kind }) => kind === "transact-write") ?? next.find(isWrite) ?? next[0];
}

const around = (at: number, before: number, after: number, why: string): Interval => ({
  moment: at,
  from: Math.max(0, at - before),
  until: at + after,
  why,
});
