/** Reads `expect`: checks by name, and bounds on outages, metrics and events. */

import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { outageAtMost } from "../../../properties/checks/histories/outage-at-most.ts";
import { writesResume } from "../../../properties/checks/histories/writes-resume.ts";
import { defineMetricCheck } from "../../../properties/contracts/property.ts";
import { matrixFaultKinds } from "../../../properties/fault-matrix/matrix-types.ts";
import { getCheckName } from "../../../properties/results/check-aliases.ts";
import { throttlingErrorsAreCorrect } from "../../../properties/systems/dynamodb/histories/throttling-errors-are-correct.ts";
import type { System } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { createUndecided } from "../../engine/runner/evaluate/required-expectations.ts";
import { breaks, type Case, type Expectation, holds } from "../../engine/scenario.ts";
import { InputError, isObject } from "../../inputs/parsing.ts";
import type { Entry } from "../entry.ts";
import { expectSchema, maxChecks, throttlingErrorsSchema } from "../schema/expect-schema.ts";
import { listChecks } from "./checks.ts";
import { readEventCount } from "./events.ts";
import { type BoundsContext, type FileExpectation, readMetricBounds } from "./metric-bounds.ts";

export interface ExpectContext extends BoundsContext {
  /** The systems that this `expect` is for. */
  readonly systems: readonly System[];
  /** When the first fault starts. */
  readonly faultStart: Duration | undefined;
  readonly hasTimeline?: boolean;
}

/** Returns the inherited expectations, with those of `entry` in place of any that have the same name. */
export function readExpectations(
  entry: Entry | undefined,
  context: ExpectContext,
  inherited: readonly FileExpectation[] = [],
): readonly FileExpectation[] {
  const fields = entry?.fields(expectSchema) ?? {};
  const { holds: passing, violated, because } = fields;
  if (violated === undefined || isObject(violated.value))
    because?.fail("because explains a list under violated, which is missing", "key");
  const bounds = readBounds(fields, context);
  const known = context.systems.flatMap((system) => [...listChecks(system).keys()]);
  const readCheck = (item: Entry, given: string, reason?: string): FileExpectation => {
    const name = getCheckName(given);
    const named = reason === undefined ? [] : [...bounds, ...inherited];
    const valid = [...new Set([...named.map((each) => each.name), ...known])];
    if (!valid.includes(name))
      item.fail(
        `unknown check "${name}"${didYouMean(name, valid)}`,
        item.key === given ? "key" : "value",
      );
    const bound = named.find((each) => each.name === name);
    return {
      entry: item,
      name,
      expectsFailures: reason !== undefined && name === allServed.name,
      forSystem(system, table) {
        const check = bound
          ? bound.forSystem(system, table)?.property
          : listChecks(system).get(name);
        if (check?.kind === "sometimes") item.fail(`${name} needs a max in order to be violated`);
        return check && (reason === undefined ? holds(check) : breaks(check, reason));
      },
    };
  };
  const readList = (list: Entry | undefined, reason?: string) =>
    (list?.oneOrMore("the names of checks", maxChecks) ?? []).map((item) =>
      readCheck(item, item.string("the name of a check"), reason),
    );
  const checks = [
    ...readList(passing),
    ...(isObject(violated?.value)
      ? violated.entries("").map((item) => readCheck(item, item.key, item.line()))
      : readList(violated, because?.line() ?? "the scenario file expects a violation")),
  ];
  for (const [index, { entry: item, name }] of checks.entries()) {
    if (checks.slice(0, index).some((earlier) => earlier.name === name))
      item.fail(`${name} is listed twice: expected it once, under holds or violated`);
  }
  const own = [...checks, ...omitNamed(bounds, checks)];
  return [...omitNamed(inherited, own), ...own];
}

const omitNamed = (list: readonly FileExpectation[], others: readonly FileExpectation[]) =>
  list.filter(({ name }) => !others.some((each) => each.name === name));

function readBounds(
  fields: Partial<Record<keyof typeof expectSchema.properties, Entry>>,
  context: ExpectContext,
): readonly FileExpectation[] {
  const {
    maxOutage,
    writesResumeWithin: resume,
    throttlingErrors,
    metrics,
    events,
    survives,
  } = fields;
  const bind = (entry: Entry, expectation: Expectation, only?: string): FileExpectation => ({
    entry,
    name: entry.key,
    forSystem: ({ name }) => (name === (only ?? name) ? expectation : undefined),
  });
  const after = context.faultStart ?? resume?.fail(`${resume.key} needs a fault`, "key");
  return [
    survives && bind(survives, readSurvives(survives, context)),
    maxOutage && bind(maxOutage, holds(outageAtMost(maxOutage.duration()))),
    resume && bind(resume, holds(writesResume({ after: after!, within: resume.duration() }))),
    throttlingErrors && bind(throttlingErrors, readThrottlingErrors(throttlingErrors), "dynamodb"),
    ...(metrics?.entries("a mapping with keys such as requestsServed, indexLagMax") ?? [])
      .flatMap((each) => (Array.isArray(each.value) ? each.oneOrMore("bounds", maxChecks) : each))
      .map((each) => readMetricBounds(each, context)),
    ...(events?.entries("a mapping such as {election-won: 2}") ?? []).map(readEventCount),
  ].filter((each) => each !== undefined);
}

/** Only a fault matrix decides this expectation. */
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

/**
 * Returns the file's expectations of one system, and the guard against a run that serves nothing.
 *
 * @throws InputError if one does not apply to a system that the file lists
 */
export function bindExpectations(
  expectations: readonly FileExpectation[],
  { system, table }: Pick<Case, "system" | "table">,
  heading: string,
  isListed: boolean,
): readonly Expectation[] {
  const bind = ({ forSystem, entry, name }: FileExpectation): Expectation => {
    const reason = `${name} does not apply to ${heading}`;
    try {
      return (
        forSystem(system, table) ??
        entry.fail(`${reason}: expected it only in the expect of a system that has it`)
      );
    } catch (error) {
      if (isListed || !(error instanceof InputError)) throw error;
      return createUndecided(
        { name, statement: `The run meets the file's expectation of ${name}.` },
        reason,
      );
    }
  };
  const guards = expectations.some((each) => each.expectsFailures) ? [] : [holds(servesRequests)];
  return [...expectations.map(bind), ...guards].map((each) => ({ ...each, isRequired: true }));
}

export const servesRequests = defineMetricCheck({
  name: "serves-requests",
  label: "serves requests",
  statement: "The system serves at least one request, unless the file expects failures.",
  source: "guard against a run that tests nothing",
  check(metrics, _earlierCases, facts) {
    if ((metrics.requestsServed?.value ?? 0) > 0)
      return { verdict: "holds", checked: 1, reason: "requests were served" };
    const [failure] = facts?.requests?.failures ?? [];
    const reason =
      failure === undefined
        ? "the workload sent no request"
        : `no request was served; most often they ${failure.cause === "failed" ? "" : "were "}${failure.cause} (${failure.reason}). If that is intended, expect requestsServed: {max: 0%} under metrics`;
    return { verdict: "unknown", checked: 0, reason };
  },
});
