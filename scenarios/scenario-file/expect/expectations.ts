/**
 * Reads the `expect` section of a scenario file, which has two kinds of expectations.
 *
 * - A bound has its own key and gives a limit, such as `maxOutage: 3s` or an entry of `metrics`.
 * - A named check is listed under `holds` if it must pass, or under `violated` if it must fail.
 *   `violated` can also name a bound, which the run must then exceed.
 *
 * An `Entry` is a YAML key and its value. Its methods throw errors that point to its line.
 */

import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { outageAtMost } from "../../../properties/checks/histories/outage-at-most.ts";
import { writesResume } from "../../../properties/checks/histories/writes-resume.ts";
import { matrixFaultKinds } from "../../../properties/fault-matrix/matrix-types.ts";
import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import { misleadingNames, toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import { throttlingErrorsAreCorrect } from "../../../properties/systems/dynamodb/histories/throttling-errors-are-correct.ts";
import type { System } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { createUndecided } from "../../engine/runner/evaluate/required-expectations.ts";
import { breaks, type Expectation, holds } from "../../engine/scenario.ts";
import { isObject } from "../../inputs/parsing.ts";
import type { Entry } from "../entry.ts";
import { expectSchema, maxChecks, throttlingErrorsSchema } from "../schema/expect-schema.ts";
import { listChecks } from "./checks.ts";
import { readEventCount } from "./events.ts";
import { type BoundsContext, type FileExpectation, readMetricBounds } from "./metric-bounds.ts";
import { explainUnavailableCheck } from "./unavailable-checks.ts";

export interface ExpectContext extends BoundsContext {
  /** The systems that this `expect` is for. */
  readonly systems: readonly System[];
  /** When the first fault starts. */
  readonly faultStart: Duration | undefined;
  readonly hasTimeline?: boolean;
}

type ExpectFields = Partial<Record<keyof typeof expectSchema.properties, Entry>>;

/** What a name under `holds` or `violated` can refer to. */
interface NameScope {
  readonly checkNames: readonly string[];
  /** The bounds and inherited expectations, which only `violated` can name. */
  readonly expectations: readonly FileExpectation[];
}

/** Returns the inherited expectations, with those of `entry` in place of any that have the same name. */
export function readExpectations(
  entry: Entry | undefined,
  context: ExpectContext,
  inherited: readonly FileExpectation[] = [],
): readonly FileExpectation[] {
  const fields: ExpectFields = entry?.fields(expectSchema) ?? {};
  rejectUnusedBecause(fields);
  const bounds = readBounds(fields, context);
  const checkNames = context.systems.flatMap((system) => [...listChecks(system).keys()]);
  const namedChecks = [
    ...readCheckList(fields.holds, { checkNames, expectations: [] }),
    ...readViolated(fields, { checkNames, expectations: [...bounds, ...inherited] }),
  ];
  rejectDuplicates(namedChecks);
  const own = [...namedChecks, ...omitOverridden(bounds, namedChecks)];
  return [...omitOverridden(inherited, own), ...own];
}

const omitOverridden = (
  expectations: readonly FileExpectation[],
  overrides: readonly FileExpectation[],
) => expectations.filter(({ name }) => !overrides.some((override) => override.name === name));

function rejectUnusedBecause({ violated, because }: ExpectFields): void {
  if (violated === undefined || isObject(violated.value))
    because?.fail("because explains a list under violated, which is missing", "key");
}

function rejectDuplicates(namedChecks: readonly FileExpectation[]): void {
  const seen = new Set<string>();
  for (const { entry, name } of namedChecks) {
    if (seen.has(name))
      entry.fail(`${name} is listed twice: expected it once, under holds or violated`);
    seen.add(name);
  }
}

/** `violated` maps each name to its own reason, or lists names that share the reason in `because`. */
function readViolated({ violated, because }: ExpectFields, scope: NameScope): FileExpectation[] {
  if (violated !== undefined && isObject(violated.value))
    return violated.entries("").map((each) => readNamedCheck(each, each.key, scope, each.line()));
  return readCheckList(violated, scope, because?.line() ?? "the scenario file expects a violation");
}

function readCheckList(
  list: Entry | undefined,
  scope: NameScope,
  violationReason?: string,
): FileExpectation[] {
  const entries = list?.oneOrMore("the names of checks", maxChecks) ?? [];
  return entries.map((entry) =>
    readNamedCheck(entry, entry.string("the name of a check"), scope, violationReason),
  );
}

/** @param violationReason why the check must fail, or undefined if it must pass */
function readNamedCheck(
  entry: Entry,
  nameOrAlias: string,
  scope: NameScope,
  violationReason?: string,
): FileExpectation {
  const name = toStandardCheck(nameOrAlias);
  const validNames = [
    ...new Set([...scope.expectations.map((each) => each.name), ...scope.checkNames]),
  ];
  if (!validNames.includes(name)) {
    const errorLocation = entry.key === nameOrAlias ? "key" : "value";
    const reason = explainUnavailableCheck(name);
    if (reason)
      entry.fail(`this file cannot name the check "${name}", which ${reason}`, errorLocation);
    entry.fail(`unknown check "${name}"${didYouMean(name, validNames)}`, errorLocation);
  }
  const overridden = scope.expectations.find((each) => each.name === name);
  return {
    entry,
    name,
    expectsFailures: violationReason !== undefined && name === allServed.name,
    forSystem(system, table) {
      const check = overridden
        ? overridden.forSystem(system, table)?.property
        : listChecks(system).get(name);
      if (check === undefined) return undefined;
      // Such a check only requires that an event occurs, so it has no limit to exceed.
      if (check.kind === "sometimes") entry.fail(`${name} needs a max in order to be violated`);
      return violationReason === undefined ? holds(check) : breaks(check, violationReason);
    },
  };
}

function readBounds(fields: ExpectFields, context: ExpectContext): readonly FileExpectation[] {
  const { maxOutage, writesResumeWithin, throttlingErrors, metrics, events, survives } = fields;
  if (context.faultStart === undefined)
    writesResumeWithin?.fail(`${writesResumeWithin.key} needs a fault`, "key");
  return [
    survives && forEverySystem(survives, readSurvives(survives, context)),
    maxOutage && forEverySystem(maxOutage, holds(outageAtMost(maxOutage.duration()))),
    writesResumeWithin &&
      forEverySystem(writesResumeWithin, readWritesResume(writesResumeWithin, context.faultStart!)),
    throttlingErrors && forDynamoDbOnly(throttlingErrors, readThrottlingErrors(throttlingErrors)),
    ...listMetricEntries(metrics).map((each) =>
      readMetricBounds(each, context, readMetricName(each)),
    ),
    ...(events?.entries("a mapping such as {election-won: 2}") ?? []).map(readEventCount),
  ].filter((each) => each !== undefined);
}

const forEverySystem = (entry: Entry, expectation: Expectation): FileExpectation => ({
  entry,
  name: entry.key,
  forSystem: () => expectation,
});

const forDynamoDbOnly = (entry: Entry, expectation: Expectation): FileExpectation => ({
  entry,
  name: entry.key,
  forSystem: (system) => (system.name === "dynamodb" ? expectation : undefined),
});

/** A metric can have a list of bounds, each of which is a separate expectation. */
function listMetricEntries(metrics: Entry | undefined): readonly Entry[] {
  const entries = metrics?.entries("a mapping with keys such as requestsServed, indexLagMax") ?? [];
  return entries.flatMap((each) =>
    Array.isArray(each.value) ? each.oneOrMore("bounds", maxChecks) : each,
  );
}

function readMetricName(entry: Entry): string {
  const name = toStandardMetric(entry.key);
  if (misleadingNames.includes(entry.key.split(".").at(-1)!))
    entry.fail(
      `${entry.key} is measured after the consumers have had time to catch up: limit streamLagMax for a slow consumer, or ${name} for a stuck one`,
      "key",
    );
  return name;
}

const readWritesResume = (entry: Entry, faultStart: Duration): Expectation =>
  holds(writesResume({ after: faultStart, within: entry.duration() }));

/** A single run cannot decide `survives`. That takes a fault matrix, which has a run for each fault. */
function readSurvives(entry: Entry, { hasTimeline }: ExpectContext): Expectation {
  for (const each of entry.oneOrMore("a list such as [crash, outage]", maxChecks))
    each.oneOf(matrixFaultKinds, "a kind of fault");
  if (hasTimeline)
    entry.fail("survives generates the faults: move the file's own to another file", "key");
  return createUndecided(
    { name: entry.key, statement: "The deployment survives every fault of the listed kinds." },
    "it needs `quorate run --faults each`, or runFaultMatrix()",
  );
}

function readThrottlingErrors(entry: Entry): Expectation {
  const { exception, read, write, within } = entry.fields(throttlingErrorsSchema);
  const { properties } = throttlingErrorsSchema;
  if (!exception || !within || !(read ?? write))
    return entry.expected("exception, within, and the reason for read or write");
  return holds(
    throttlingErrorsAreCorrect({
      exception: exception.oneOf(properties.exception.enum, "an exception"),
      ...(read && { read: read.oneOf(properties.read.enum, "a throttling reason") }),
      ...(write && { write: write.oneOf(properties.write.enum, "a throttling reason") }),
      within: within.duration(),
    }),
  );
}
