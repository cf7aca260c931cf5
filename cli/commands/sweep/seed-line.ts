/** What one run of a sweep came to: one line of a journal and of a result file. */

import * as v from "valibot";
import { type SeedEvidence, seedEvidence } from "../../../properties/evidence.ts";
import type { Verdict } from "../../../properties/property.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../../properties/result.ts";
import { seedVerdict } from "../../../scenarios/engine/search-verdict.ts";
import { readSchedule } from "../../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import {
  count,
  flag,
  listOf,
  objectOf,
  oneOfThese,
  parseJson,
  partsOf,
  text,
} from "../../reading/stored-parts.ts";
import type { Unit } from "./plan.ts";

/** No wall clock and no machine in it: the same unit gives the same line everywhere. */
export interface SeedLine extends Unit {
  /** Of what must hold on every seed; a control run need not break on each. */
  readonly verdict: Verdict;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly events: number;
  /** Promises that broke, and that could not be judged. */
  readonly broken: readonly Failure[];
  readonly unknown: readonly Failure[];
  /** Control runs that broke, as they are to do on some seed, and that did not. */
  readonly shown: readonly Place[];
  readonly idle: readonly Place[];
  /** Absent after a crash, and in results stored by version 0.1.0. */
  readonly evidence?: SeedEvidence;
  /** What the protocol came to, and no run before this one in the plan had; absent: not asked for. */
  readonly reached?: readonly string[];
  /** *Sometimes* of the scenario, with those that this run did not meet. */
  readonly sometimes?: readonly Sometimes[];
  /** The faults that guided search chose, on top of the scenario's own. */
  readonly faults?: readonly FaultSpec[];
  /** The run failed by a mistake of ours: the error, in one line. */
  readonly crash?: string;
  /** True if the exception came from the user's scenario or protocol. */
  readonly inUserCode?: boolean;
}

export interface Sometimes extends Place {
  readonly met: boolean;
}

/** A property of a case. */
export interface Place {
  readonly case: string;
  readonly property: string;
}

export interface Failure extends Place {
  readonly reason: string;
  /** Virtual time in µs: when it went wrong, or else when the run ended. The shorter, the clearer. */
  readonly at: number;
}

/** @param reached what the run came to, if that was asked for */
export function seedLine(
  { scenario, seed, ...result }: RunResult,
  reached?: readonly string[],
): SeedLine {
  const { configHash, fingerprint, events, cases } = result;
  const failures = found(cases, ({ expected }) => expected === "holds");
  const counterRuns = found(cases, ({ expected }) => expected === "broken");
  return {
    scenario,
    seed,
    verdict: seedVerdict({ cases }),
    configHash,
    fingerprint,
    events,
    broken: failures("broken"),
    unknown: failures("unknown"),
    shown: counterRuns("broken").map(placeOf),
    idle: [...counterRuns("holds"), ...counterRuns("unknown")].map(placeOf),
    evidence: seedEvidence(cases),
    ...(reached === undefined ? {} : { reached, sometimes: sometimesIn(cases) }),
  };
}

const sometimesIn = (cases: readonly CaseResult[]): readonly Sometimes[] =>
  cases.flatMap(({ name, properties }) =>
    properties
      .filter(({ kind }) => kind === "sometimes")
      .map(({ name: property, verdict }) => ({ case: name, property, met: verdict === "holds" })),
  );

/** The line of a run that our own mistake ended. */
export const crashLine = ({ scenario, seed }: Unit, error: unknown): SeedLine => ({
  scenario,
  seed,
  verdict: "unknown",
  configHash: "",
  fingerprint: "",
  events: 0,
  broken: [],
  unknown: [],
  shown: [],
  idle: [],
  crash: error instanceof Error ? `${error.name}: ${error.message}` : String(error),
});

/** The properties of all cases that are asked for, by what became of them. */
const found =
  (cases: readonly CaseResult[], isWanted: (property: PropertyResult) => boolean) =>
  (wanted: Verdict): Failure[] =>
    cases.flatMap(({ name, virtualTime, properties }) =>
      properties
        .filter((each) => each.verdict === wanted && isWanted(each))
        .map(({ name: property, reason, at = virtualTime }) => ({
          case: name,
          property,
          reason,
          at,
        })),
    );

const placeOf = ({ case: name, property }: Failure): Place => ({ case: name, property });

const place = { case: text, property: text };
const failures = listOf(objectOf({ ...place, reason: text, at: v.number("a time in µs") }));

/** In the order in which they are written. */
const lineParts = objectOf({
  scenario: text,
  seed: count,
  verdict: oneOfThese(["holds", "broken", "unknown"]),
  configHash: text,
  fingerprint: text,
  events: count,
  broken: failures,
  unknown: failures,
  shown: listOf(objectOf(place)),
  idle: listOf(objectOf(place)),
  evidence: v.exactOptional(
    objectOf({
      faults: count,
      requestsServed: count,
      writesAttempted: count,
      writesAcknowledged: count,
      writesReadBack: count,
      checks: listOf(text),
      skipped: listOf(objectOf({ name: text, reason: text })),
    }),
  ),
  reached: v.exactOptional(listOf(text)),
  sometimes: v.exactOptional(listOf(objectOf({ ...place, met: flag }))),
  faults: v.exactOptional(v.custom<readonly FaultSpec[]>(isSchedule, "a list of faults")),
  crash: v.exactOptional(text),
  inUserCode: v.exactOptional(flag),
});

/**
 * A line as it was written.
 *
 * @param where it stands, for messages
 * @throws UsageError for a text that is none, such as one cut off half way
 */
export function parseLine(written: string, where: string): SeedLine {
  return partsOf(lineParts, parseJson(written, where), where);
}

function isSchedule(value: unknown): boolean {
  try {
    return readSchedule(value).length >= 0;
  } catch {
    return false;
  }
}
