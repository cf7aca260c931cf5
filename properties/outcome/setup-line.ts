/** The one line that says what a result simulated: databases, levels, load, faults and assumed choices. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import type { ComparedSystem } from "../results/comparison.ts";
import { getCaseLabel } from "../results/lead.ts";
import type { FaultSummary, SimulatedCase } from "../results/run-inputs.ts";
import type { FaultBand, RunResult } from "../results/run-result.ts";
import type { Study } from "../results/study-result.ts";
import { capitalize } from "./findings.ts";

export interface LabeledSetup extends SimulatedCase {
  readonly label: string;
}

/** If the cases differ in their faults, the line describes those of no case, of one, or of all. */
export type SetupDetail = "brief" | "usual" | "full";

/** More cases or faults than this are only counted. */
const maxListed = 3;

/** Example: "DynamoDB (eventual reads), 50 requests/s for 10 s. From 2 s to 10 s, the leader crashed." */
export function formatSetupLine(
  cases: readonly LabeledSetup[],
  detail: SetupDetail = "usual",
  noun = "case",
) {
  if (cases.length === 0) return undefined;
  const subject = [
    joinWithAnd([...groupBy(cases, ({ database }) => database)].map(describeDatabase)),
    describeLoads(cases, noun),
    cases.every(({ hasNoRetries }) => hasNoRetries) && "no retries",
  ];
  const faults = new Set([
    ...describeFaults(detail === "full" ? cases : nameVaryingZonesByRole(cases), detail),
    ...describeFaults(
      cases.map((it) => ({ ...it, faults: it.functionFaults })),
      detail,
    ),
  ]);
  return [
    `${subject.filter(Boolean).join(", ")}.`,
    ...(faults.size > 0 ? faults : ["No faults."]),
    ...describeAssumptions(cases),
  ].join(" ");
}

function describeLoads(cases: readonly LabeledSetup[], noun: string): string {
  const list = (key: "load" | "duration", own = cases) => [
    ...new Set(own.flatMap((each) => each[key] ?? [])),
  ];
  const durations = list("duration");
  const length =
    durations.length > 0 && durations.length <= 2 ? ` for ${durations.join(" or ")}` : "";
  if (list("load").length > 2) return `a load that differs by ${noun}${length}`;
  // The text of phases or of a script has its own durations.
  const [timed, others] = [true, false].map((hasDuration) =>
    list(
      "load",
      cases.filter(({ duration }) => (duration !== undefined) === hasDuration),
    ).join(" or "),
  );
  return [timed && timed + length, others].filter(Boolean).join(", or ");
}

/** Examples: "MongoDB (w:1 or majority writes, local reads)", and "Cassandra (ONE)" for both. */
function describeDatabase([database, cases]: readonly [string, readonly LabeledSetup[]]): string {
  const entries = cases.flatMap(({ levels = {} }) => Object.entries(levels));
  const byNoun = [...groupBy(entries, ([noun]) => noun)].map(([noun, own]) => ({
    noun,
    values: [...new Set(own.flatMap(([, values]) => values))].join(" or "),
  }));
  const phrases = [...groupBy(byNoun, ({ values }) => values)].flatMap(([values, own]) => {
    const nouns = own.map(({ noun }) => noun).join(" and ");
    return values ? `${values} ${nouns}`.replace(" writes and reads", "") : [];
  });
  return phrases.length === 0 ? database : `${database} (${phrases.join(", ")})`;
}

/** A role stays in the text unless it stood for the same zone in all cases. */
const nameVaryingZonesByRole = (cases: readonly LabeledSetup[]): readonly LabeledSetup[] =>
  cases.map((each) => {
    const { roleText, text } = each.faults ?? {};
    const varies = cases.some(
      ({ faults }) => faults?.roleText === roleText && faults?.text !== text,
    );
    return roleText && varies ? { ...each, faults: { ...each.faults, text: roleText } } : each;
  });

function describeFaults(cases: readonly LabeledSetup[], detail: SetupDetail): readonly string[] {
  const groups = [...groupBy(cases, ({ faults }) => faults?.text ?? "")];
  const [first, ...others] = groups.filter(([text]) => text !== "");
  if (first === undefined) return [];
  if (groups.length === 1) return [capitalize(first[0])];
  if (detail !== "full" && differOnlyByDatabase(cases))
    return [capitalize(cases.find(({ faults }) => faults?.hasNoRoles)?.faults?.text ?? first[0])];
  const describe = ([text, own]: typeof first) => {
    const labels = [...new Set(own.map(({ label }) => `"${label}"`))];
    const isCounted = labels.length > maxListed && detail !== "full";
    return `In ${isCounted ? countOf(labels.length, "case") : joinWithAnd(labels)}, ${text}`;
  };
  if (detail === "full") return [first, ...others].map(describe);
  // A restart, for example, ends when each database is back.
  const rest =
    new Set(cases.map(({ faults }) => faults?.starts ?? faults?.text)).size === 1
      ? "In the other cases, such faults start at the same times."
      : "Other cases have other faults.";
  if (detail === "usual") return [describe(first), ...(others.length > 0 ? [rest] : [])];
  const [length, ...otherLengths] = new Set(
    cases.flatMap(({ faults }) => (faults ? [faults.length] : [])),
  );
  return [length && otherLengths.length === 0 ? `Faults of ${length}.` : "Faults differ by case."];
}

/** Databases describe one timeline in their own terms, such as "leader" and "primary". */
function differOnlyByDatabase(cases: readonly LabeledSetup[]): boolean {
  const count = (getKey: (each: LabeledSetup) => unknown) => new Set(cases.map(getKey)).size;
  return (
    count(({ faults }) => faults?.timeline) === 1 &&
    count(({ database, faults }) => database + faults?.text) === count(({ database }) => database)
  );
}

/** An assumption that some cases lack names its database, or else its cases. */
function describeAssumptions(cases: readonly LabeledSetup[]): readonly string[] {
  const describeScope = (text: string): string => {
    const own = cases.filter(({ assumed }) => assumed?.includes(text));
    if (own.length === cases.length) return "";
    const databases = [...new Set(own.map(({ database }) => database))];
    const isWhole = cases.every((each) => own.includes(each) || !databases.includes(each.database));
    const names = isWhole ? databases : [...new Set(own.map(({ label }) => label))];
    return ` for ${names.length > maxListed ? countOf(names.length, isWhole ? "database" : "case") : joinWithAnd(names)}`;
  };
  const texts = [...new Set(cases.flatMap(({ assumed = [] }) => assumed))];
  const lists = [...groupBy(texts, describeScope)]
    .sort(([one], [other]) => Number(one !== "") - Number(other !== ""))
    .map(([scope, own]) => `${scope}: ${own.join(", ")}`);
  return lists.length > 0 ? [`Assumed${lists.join(";")}.`] : [];
}

const machineNames = / \(\S+-\d+(, \S+-\d+)*\)/g;

/** @param namesMachines a role, such as the leader, can be on another machine in each case or seed */
export function summarizeFaults(
  faults: readonly FaultBand[],
  namesMachines = false,
): FaultSummary | undefined {
  if (faults.length === 0) return undefined;
  const [length, ...otherLengths] = new Set(
    faults.map(({ from, until }) => (until > from ? lengthText(until - from) : "")),
  );
  const omitMachines = ({ summary, about }: FaultBand) =>
    summary.replace(` (${about})`, "").replace(machineNames, "");
  const isAmbiguous = (fault: FaultBand) =>
    faults.some(
      (it) => it !== fault && it.from === fault.from && omitMachines(it) === omitMachines(fault),
    );
  const describe = (fault: FaultBand) =>
    namesMachines || isAmbiguous(fault) ? fault.summary : omitMachines(fault);
  const hasNoRoles = faults.every((it) => !it.leaderStandIn && omitMachines(it) === it.summary);
  const list = (describeOne: typeof describe) =>
    faults.length > maxListed
      ? `the run has ${countFaults(faults)}.`
      : `${faults.map((each) => `${describeTimes(each)}, ${describeOne(each)}`).join("; ")}.`;
  const [text, roleText] = [list(describe), list((each) => each.roleSummary ?? describe(each))];
  return {
    text,
    ...(roleText !== text && { roleText }),
    timeline:
      faults.length > maxListed
        ? text
        : faults.map((it) => `${it.name} ${describeTimes(it)}`).join(),
    ...(length && otherLengths.length === 0 && { length }),
    ...(faults.length <= maxListed && {
      starts: faults.map(({ name, from }) => `${name} ${from}`).join(),
    }),
    ...(hasNoRoles && { hasNoRoles }),
  };
}

function countFaults(faults: readonly FaultBand[]): string {
  const kinds = [...groupBy(faults, ({ label }) => label)].map(([kind, own]) =>
    countOf(own.length, kind, own[0]!.pluralLabel),
  );
  return kinds.length <= maxListed
    ? joinWithAnd(kinds)
    : `${countOf(faults.length, "fault")} of ${countOf(kinds.length, "kind")}`;
}

function describeTimes({ from, until }: FaultBand): string {
  if (until <= from) return `at ${lengthText(from)}`;
  // Times have three significant digits, so those of a brief fault could look equal.
  return until - from < from / 100
    ? `at ${lengthText(from)} for ${lengthText(until - from)}`
    : `from ${lengthText(from)} to ${lengthText(until)}`;
}

/** Without `setup.simulated`, the line has only the systems and the faults. */
export function formatRunSetup(
  result: RunResult,
  detail: SetupDetail = "usual",
  simulated = result.setup?.simulated,
) {
  const cases = result.cases.map((each, index): LabeledSetup => {
    const faults = summarizeFaults(each.faults, detail === "full");
    // The count of injected faults omits some, such as a torn write on a machine that never crashes.
    const effective = result.cases.length === 1 ? each.evidence?.faults : undefined;
    const suffix =
      each.faults.length > maxListed && effective !== undefined && effective < each.faults.length
        ? ` Of these, ${effective} took effect.`
        : "";
    return {
      database: each.system,
      ...simulated?.[index],
      label: getCaseLabel(result, each),
      faults: faults && { ...faults, text: faults.text + suffix },
    };
  });
  return formatSetupLine(cases, detail);
}

/** The columns share `faults`, unless each is a case with its own. */
export function formatComparisonSetup(comparison: {
  readonly systems: readonly ComparedSystem[];
  readonly faults: readonly FaultBand[];
  readonly differsByCase?: true;
}) {
  const { systems, faults, differsByCase } = comparison;
  const ran = systems.filter(({ notComparable }) => !notComparable);
  return formatSetupLine(
    (ran.length > 0 ? ran : systems).map(({ name, setup }) => ({
      database: name.split(":")[0]!,
      ...setup?.simulated,
      label: name,
      faults: summarizeFaults((differsByCase && setup?.faults) || faults),
    })),
  );
}

/** Returns undefined for a study whose points have no setup. */
export function formatStudySetup({ points }: Pick<Study, "points">) {
  const described = points.filter(({ setup, baseline }) => setup && !baseline);
  const byCase = groupBy(described, (each) => each.case);
  const line = formatSetupLine(
    [...byCase.values()].flatMap((own) => {
      // A label has the varied values only if they change the faults or the assumptions.
      const variants = own.map(({ setup }) => JSON.stringify([setup!.faults, setup!.assumed]));
      const isVaried = new Set(variants).size > 1;
      return own.map(({ setup, label, values, case: name }) => {
        const varied = isVaried ? Object.entries(values).map((entry) => entry.join("=")) : [];
        const names = byCase.size > 1 || varied.length === 0 ? [label ?? name] : [];
        return { ...setup!, label: [...names, ...varied].join(", ") };
      });
    }),
  );
  const seed = described.find(({ setupSeed }) => setupSeed !== undefined)?.setupSeed;
  return seed === undefined ? line : `${line} That is seed ${seed}; other seeds differ.`;
}
