/**
 * Chooses close-ups, the short intervals in which a report lists every message: a check failure,
 * notable events that the system declares as highlights, and an ordinary request. All times are in
 * microseconds.
 */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import type { Window } from "../../../../properties/results/diagram-data.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import type { Assembled } from "../prepare/assemble.ts";

/** A named event that a role reported. */
interface ReachedMark {
  readonly name: string;
  readonly at: number;
  readonly role: string;
}

/** The close-up of a typical request shows this much time before and after it is sent. */
const aroundRequest = { before: 100, after: 11_900 };
const aroundHighlight = { before: 3_000, after: 9_000 };
const aroundFailure = { before: 12_000, after: 4_000 };

const maxCloseUps = 3;

export function chooseCloseUps(
  assembled: Assembled,
  properties: readonly PropertyResult[],
  marks: readonly ReachedMark[],
  load: readonly Operation[],
): Window[] {
  const { system, schedule, faults, phases } = assembled;
  const chosen: Window[] = [];
  const broken = properties.filter(({ verdict, at }) => verdict === "broken" && at !== undefined);
  const failure = broken.find(({ expected }) => expected === "holds") ?? broken[0];
  if (failure?.at !== undefined) {
    const before = failure.at - findIntervalStart(failure.operations, failure.at, load);
    chosen.push(intervalAround(failure.at, before, aroundFailure.after, `${failure.name} fails`));
  }
  const firstFault = faults[0]?.from ?? phases.loadEnds;
  const highlights = schedule.length === 0 ? [] : (getSystemChecks(system).highlights ?? []);
  for (const { mark, words } of highlights) {
    const reached = marks.find(({ name, at }) => name === mark && at > firstFault);
    // Skip a highlight that falls inside an interval that is already chosen.
    if (reached === undefined || chosen.some((one) => isInInterval(reached.at, one))) continue;
    const { before, after } = aroundHighlight;
    chosen.push(intervalAround(reached.at, before, after, `${reached.role} ${words}`));
  }
  const ordinary = Math.floor(Math.min(firstFault, phases.loadEnds) / 2);
  const sample = findSampleRequest(ordinary, load);
  const { before, after } = aroundRequest;
  chosen.push(
    sample === undefined
      ? intervalAround(ordinary, 0, before + after, "normal operation")
      : intervalAround(sample.invoked, before, after, `a typical request, r${sample.request}`),
  );
  return chosen.slice(0, maxCloseUps);
}

const isInInterval = (at: number, { from, until }: Window): boolean => at >= from && at <= until;

/** A longer interval has too many messages to draw, in µs. */
const maxLeadTime = 50_000;

/**
 * Returns the start of the interval, early enough to include the violation's operations that are
 * close enough to draw.
 */
function findIntervalStart(
  violatingRequests: readonly number[],
  at: number,
  load: readonly Operation[],
): number {
  const begins = load.flatMap(({ request, invoked }) =>
    violatingRequests.includes(request) && invoked < at && at - invoked < maxLeadTime
      ? [invoked - 500]
      : [],
  );
  return Math.min(at - aroundFailure.before, ...begins);
}

/**
 * Finds the next request that exercises the most of the protocol: a transaction, otherwise a write,
 * otherwise any request.
 */
function findSampleRequest(instant: number, load: readonly Operation[]): Operation | undefined {
  const next = load.filter(({ invoked, retryOf }) => invoked >= instant && retryOf === undefined);
  return next.find(({ kind }) => kind === "transact-write") ?? next.find(isWrite) ?? next[0];
}

const intervalAround = (at: number, before: number, after: number, why: string): Window => ({
  from: Math.max(0, at - before),
  until: at + after,
  why,
});
