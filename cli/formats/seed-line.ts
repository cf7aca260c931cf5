/** The result of one run of a sweep, stored as one line of the journal and of the results file. */

import * as v from "valibot";
import type { CellRun } from "../../properties/fault-matrix/matrix-types.ts";
import { seedEvidence } from "../../properties/outcome/evidence.ts";
import type { Comparison } from "../../properties/results/comparison.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import type { CaseSample, SeedEvidence } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { skipCauses } from "../../properties/results/verdict.ts";
import { seedVerdict } from "../../scenarios/engine/search-verdict.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import {
  count,
  flag,
  listOf,
  looseObjectSchema,
  oneOfThese,
  parseJson,
  parseWithSchema,
  text,
  texts,
} from "../files/file-schemas.ts";
import { faultListSchema } from "./fault-list.ts";
import type { SweepUnit } from "./sweep-plan.ts";

/** A line has no wall-clock time or machine details, so it is the same on every machine. */
export interface SeedLine extends SweepUnit, Omit<CellRun, "cell" | "seed"> {
  /**
   * The verdict of the checks that must hold on every seed. It excludes control runs, which are
   * cases that are expected to fail a check but need not do so on every seed.
   */
  readonly verdict: Verdict;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly events: number;
  readonly broken: readonly Failure[];
  /** The checks that reached no verdict. */
  readonly unknown: readonly Failure[];
  /** The checks that were expected to fail in a control run and did. */
  readonly shown: readonly CaseProperty[];
  /** The checks that were expected to fail in a control run but did not. */
  readonly idle: readonly CaseProperty[];
  /** What the run tested. Absent after a crash, or if it was not recorded. */
  readonly evidence?: SeedEvidence;
  /** The coverage features that no earlier run reached. Absent without `--coverage`. */
  readonly reached?: readonly string[];
  /**
   * The results of the scenario's `sometimes` properties, which must be satisfied on at least one
   * seed. It includes those that this run did not satisfy.
   */
  readonly sometimes?: readonly SometimesResult[];
  /** The faults that guided search added to the scenario's own. */
  readonly faults?: readonly FaultSpec[];
  /** The one-line error message, if the run threw an exception. */
  readonly crash?: string;
  /** True if the exception came from the user's scenario or protocol. */
  readonly inUserCode?: boolean;
  /** The metrics of each case. Absent for generated scenarios, or if they were not recorded. */
  readonly samples?: readonly CaseSample[];
  /** The details that only `run --seeds` reports. A run that passed has no sentence. */
  readonly campaign?: { readonly cases: readonly CaseVerdicts[]; readonly sentence?: string };
  /** The result of `compare --seeds`, which only its journal stores. */
  readonly comparison?: Comparison;
}

export interface CaseVerdicts {
  readonly name: string;
  readonly properties: readonly Pick<PropertyResult, "name" | "expected" | "verdict">[];
}

interface SometimesResult extends CaseProperty {
  /** Whether this run satisfied the property. */
  readonly met: boolean;
}

export interface CaseProperty {
  readonly case: string;
  readonly property: string;
  /** The check's name for readers. Absent if it is the same as `property`. */
  readonly label?: string;
}

export interface Failure extends CaseProperty {
  readonly reason: string;
  /** The simulated time of the failure in microseconds, or else the end of the run. */
  readonly at: number;
  /** The check limits a metric of the whole run, so `at` has no meaning for the reader. */
  readonly isMetric?: true;
}

/** @param reached the run's coverage features, if coverage was requested */
export function createSeedLine(
  {
    scenario,
    seed,
    ...result
  }: Pick<
    RunResult,
    "scenario" | "seed" | "configHash" | "fingerprint" | "events" | "cases" | "lead"
  >,
  reached?: readonly string[],
): SeedLine {
  const { configHash, fingerprint, events, cases } = result;
  const failures = selectProperties(result, ({ expected }) => expected === "holds");
  const listControlChecks = selectProperties(result, ({ expected }) => expected === "broken");
  return {
    scenario,
    seed,
    verdict: seedVerdict({ cases }),
    configHash,
    fingerprint,
    events,
    broken: failures("broken"),
    unknown: failures("unknown"),
    shown: listControlChecks("broken").map(toCaseProperty),
    idle: [...listControlChecks("holds"), ...listControlChecks("unknown")].map(toCaseProperty),
    evidence: seedEvidence(cases),
    ...(reached === undefined ? {} : { reached, sometimes: listSometimesResults(cases) }),
  };
}

const listSometimesResults = (cases: readonly CaseResult[]): readonly SometimesResult[] =>
  cases.flatMap(({ name, properties }) =>
    properties
      .filter(({ kind }) => kind === "sometimes")
      .map(({ name: property, verdict }) => ({ case: name, property, met: verdict === "holds" })),
  );

/** Creates the line for a run that threw an exception. */
export const createEmptyLine = ({ scenario, seed }: SweepUnit): SeedLine => ({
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
});

export const createCrashLine = (unit: SweepUnit, error: unknown): SeedLine => ({
  ...createEmptyLine(unit),
  crash: error instanceof Error ? `${error.name}: ${error.message}` : String(error),
});

/** Returns a function that lists the selected properties of all cases that have a given verdict. */
const selectProperties =
  (
    { cases, lead }: Pick<RunResult, "cases" | "lead">,
    predicate: (property: PropertyResult) => boolean,
  ) =>
  (verdictToList: Verdict): Failure[] =>
    cases.flatMap(({ name, virtualTime, properties }) =>
      properties
        .filter((each) => each.verdict === verdictToList && predicate(each))
        .map((check) => {
          const { name: property, reason, at = virtualTime } = check;
          const label = getCheckLabel(check, lead);
          return {
            case: name,
            property,
            ...(label !== property && { label }),
            reason,
            at,
            ...(check.kind === "figure" && { isMetric: true as const }),
          };
        }),
    );

const toCaseProperty = ({ case: name, property, label }: Failure): CaseProperty => ({
  case: name,
  property,
  ...(label !== undefined && { label }),
});

const casePropertyFields = { case: text, property: text, label: v.exactOptional(text) };
const failures = listOf(
  looseObjectSchema({ ...casePropertyFields, reason: text, at: v.number("a time in µs") }),
);

const verdictSchema = oneOfThese(["holds", "broken", "unknown"]);

const studySchema = looseObjectSchema({
  variant: v.exactOptional(looseObjectSchema({ index: count, values: texts })),
  samples: v.exactOptional(
    listOf(
      looseObjectSchema({
        case: text,
        verdict: verdictSchema,
        tone: text,
        metrics: v.record(
          text,
          looseObjectSchema({ value: v.number("a number"), unit: text }),
          "metrics by name",
        ),
      }),
    ),
  ),
});

export const uncheckedSchema = listOf(
  looseObjectSchema({
    name: text,
    label: text,
    reason: text,
    scope: v.exactOptional(text),
    isOmitted: v.exactOptional(v.literal(true)),
    needsEvidence: v.exactOptional(v.literal(true)),
  }),
);

const lineSchema = looseObjectSchema({
  scenario: text,
  seed: count,
  verdict: verdictSchema,
  configHash: text,
  fingerprint: text,
  events: count,
  broken: failures,
  unknown: failures,
  shown: listOf(looseObjectSchema(casePropertyFields)),
  idle: listOf(looseObjectSchema(casePropertyFields)),
  evidence: v.exactOptional(
    looseObjectSchema({
      faults: count,
      requestsServed: count,
      writesAttempted: count,
      writesAcknowledged: count,
      writesReadBack: count,
      checks: listOf(text),
      skipped: listOf(
        looseObjectSchema({
          name: text,
          cause: v.exactOptional(oneOfThese(skipCauses)),
          needsLongWait: v.exactOptional(v.literal(true)),
          reason: text,
          needsAudit: v.exactOptional(v.literal(true)),
        }),
      ),
      unchecked: v.exactOptional(uncheckedSchema),
      caveats: v.exactOptional(listOf(looseObjectSchema({ name: text, reason: text }))),
    }),
  ),
  reached: v.exactOptional(listOf(text)),
  sometimes: v.exactOptional(listOf(looseObjectSchema({ ...casePropertyFields, met: flag }))),
  faults: v.exactOptional(faultListSchema),
  crash: v.exactOptional(text),
  inUserCode: v.exactOptional(flag),
});

/**
 * @param where the line's location, for error messages
 * @throws UsageError if the line is invalid or truncated
 */
export function parseLine(json: string, where: string): SeedLine {
  const line = parseJson(json, where);
  // The output of the schemas is not used, because it would reorder the fields.
  for (const schema of [lineSchema, studySchema]) parseWithSchema(schema, line, where);
  return compactLine(line as SeedLine);
}

const templates = new Map<string, string>();

/**
 * Reduces the memory of a line in place. Its largest fields differ between seeds mostly in their
 * numbers, so each keeps only those, and is rebuilt from a shared template when it is read.
 */
export function compactLine(line: SeedLine): SeedLine {
  if (line.samples === undefined && line.campaign === undefined) return line;
  for (const field of ["evidence", "samples", "campaign"] as const) {
    if (line[field] === undefined) continue;
    const values: (number | string)[] = [];
    const json = JSON.stringify(line[field], (key, value) => {
      // A sample's fingerprint, its cells and the shape of its facts differ between seeds too.
      if (value && (key === "fingerprint" || key === "facts" || key === "cells"))
        return values.push(JSON.stringify(value)) - 1;
      return typeof value === "number" ? values.push(value) - 1 : value;
    });
    const restore = (kept: number | string) => (typeof kept === "string" ? JSON.parse(kept) : kept);
    const template = templates.get(json) ?? json;
    templates.set(template, template);
    const get = () =>
      JSON.parse(template, (_, value) =>
        typeof value === "number" ? restore(values[value]!) : value,
      );
    Object.defineProperty(line, field, { get });
  }
  return line;
}
