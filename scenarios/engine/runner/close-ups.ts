/**
 * Chooses close-ups, the short intervals that a report draws message by message: a check failure,
 * notable events that the system declares as highlights, and an ordinary request. They are recorded
 * in a second run, so runs without a report have no overhead. All times are in microseconds.
 */

import {
  type Interval,
  recordWindow,
  type WindowRecorder,
} from "../../../properties/recorders/window-recorder.ts";
import type { PropertyResult, StatusInterval } from "../../../properties/result.ts";
import { getSystemChecks } from "../../../properties/system-checks.ts";
import { isWrite, type Operation } from "../../../sim/client/history.ts";
import type { Assembled } from "./assemble.ts";

/** A named event that a role reported. */
interface ReachedMark {
  readonly name: string;
  readonly at: number;
  readonly role: string;
}

/** The status intervals of the roles and the coverage marks that they reached. */
interface RoleActivity {
  readonly marks: readonly ReachedMark[];
  readonly statuses: readonly Pick<StatusInterval, "role">[];
}

/** Creates a recorder for each chosen interval, to attach when the run is repeated. */
export function planCloseUps(
  assembled: Assembled,
  properties: readonly PropertyResult[],
  { marks, statuses }: RoleActivity,
  load: readonly Operation[],
): readonly CloseUp[] {
  const { system, placements } = assembled;
  const { messageGroup, member } = getSystemChecks(system);
  const shown = new Set(statuses.map(({ role }) => role));
  const drawing = {
    placements,
    shown,
    ...(messageGroup && { messageGroup }),
    ...(member && { member }),
  };
  return chooseIntervals(assembled, properties, marks, load).map((interval) => ({
    recorder: recordWindow(interval, drawing),
    // Run slightly longer, so that messages sent in the interval arrive.
    until: interval.until + 5_000,
  }));
}

export interface CloseUp {
  readonly recorder: WindowRecorder;
  /** The run must be repeated up to this time. */
  readonly until: number;
}

function chooseIntervals(
  { system, schedule, faults, phases }: Assembled,
  properties: readonly PropertyResult[],
  marks: readonly ReachedMark[],
  load: readonly Operation[],
): Interval[] {
  const chosen: Interval[] = [];
  const broken = properties.filter(({ verdict, at }) => verdict === "broken" && at !== undefined);
  const failure = broken.find(({ expected }) => expected === "holds") ?? broken[0];
  if (failure?.at !== undefined) {
    const before = failure.at - findIntervalStart(failure.operations, failure.at, load);
    const interval = intervalAround(failure.at, before, 4_000, `${failure.name} fails`);
    chosen.push({ ...interval, request: failure.operations.at(-1) });
  }
  const firstFault = faults[0]?.from ?? phases.loadEnds;
  for (const { mark, words } of schedule.length === 0
    ? []
    : (getSystemChecks(system).highlights ?? [])) {
    const reached = marks.find(({ name, at }) => name === mark && at > firstFault);
    // Skip a highlight that falls inside an interval that is already chosen.
    if (reached === undefined || chosen.some((one) => isInInterval(reached.at, one))) continue;
    const interval = intervalAround(reached.at, 3_000, 9_000, `${reached.role} ${words}`);
    chosen.push({ ...interval, role: reached.role });
  }
  const ordinary = Math.floor(Math.min(firstFault, phases.loadEnds) / 2);
  const sample = findSampleRequest(ordinary, load);
  chosen.push(
    sample === undefined
      ? intervalAround(ordinary, 0, 12_000, "normal operation")
      : {
          ...intervalAround(sample.invoked, 100, 11_900, `a typical request, r${sample.request}`),
          request: sample.request,
        },
  );
  return chosen.slice(0, 3);
}

const isInInterval = (at: number, { from, until }: Interval): boolean => at >= from && at <= until;

/** A longer interval has too many messages to draw, in µs. */
const maxLeadTime = 50_000;

/**
 * Returns the start of the interval, early enough to include the violation's operations that are
 * close enough to draw.
 */
function findIntervalStart(
  shown: readonly number[],
  at: number,
  load: readonly Operation[],
): number {
  const begins = load.flatMap(({ request, invoked }) =>
    shown.includes(request) && invoked < at && at - invoked < maxLeadTime ? [invoked - 500] : [],
  );
  return Math.min(at - 12_000, ...begins);
}

/**
 * Finds the next request that exercises the most of the protocol: a transaction, otherwise a write,
 * otherwise any request.
 */
function findSampleRequest(instant: number, load: readonly Operation[]): Operation | undefined {
  const next = load.filter(({ invoked, retryOf }) => invoked >= instant && retryOf === undefined);
  return next.find(({ kind }) => kind === "transact-write") ?? next.find(isWrite) ?? next[0];
}

const intervalAround = (at: number, before: number, after: number, why: string): Interval => ({
  moment: at,
  from: Math.max(0, at - before),
  until: at + after,
  why,
});
