/** Describes the setup and events of each column of a comparison. A column is one database configuration. */

import { capitalize } from "../../properties/outcome/findings.ts";
import type { LeadershipFacts } from "../../properties/results/case-facts.ts";
import type {
  CheckResult,
  ComparedCheck,
  ComparedSystem,
  Comparison,
  ControlRun,
} from "../../properties/results/comparison.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { FaultBand } from "../../properties/results/run-result.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, instantText, shareText } from "../../sim/parts/text/number-text.ts";
import { listChecks } from "./metric-table.ts";

/** Longer lists of takeovers and faults end with the number of the others. */
const maxListed = 3;

function listFirst(items: readonly string[]): string {
  const others = items.length - maxListed;
  return `${items.slice(0, maxListed).join(", ")}${others > 0 ? ` and ${others} more` : ""}`;
}

/** Describes the machines, levels and non-default settings, followed by the column's notes. */
export function describeSetup({
  setup,
  missingFeatures,
  notComparable,
}: Pick<ComparedSystem, "setup" | "missingFeatures" | "notComparable">): readonly string[] {
  if (notComparable !== undefined) return [`not compared, because ${notComparable}`];
  if (setup === undefined) return [];
  const { machines, writes, reads, notes } = setup;
  const zones = Object.entries(machines);
  const total = zones.reduce((sum, [, count]) => sum + count, 0);
  const settings = Object.entries(setup.settings).map(([name, value]) => `${name}=${value}`);
  const parts = [
    `${countOf(total, "node")} (${zones.map(([zone, count]) => `${zone}: ${count}`).join(", ")})`,
    ...(writes === undefined ? [] : [`writes at ${writes}`]),
    ...(reads === undefined ? [] : [`reads at ${reads}`]),
    settings.length === 0 ? "default settings" : `settings ${settings.join(", ")}`,
  ];
  const missing = describeMissingFeatures(missingFeatures);
  return [parts.join("; "), ...notes, ...(missing === "" ? [] : [`left out: ${missing}`])];
}

/** Lists the notes that a reader needs even without the setup. */
export const listSetupWarnings = ({ setup }: ComparedSystem): readonly string[] =>
  setup?.notes.filter((note) => !setup.deploymentNotes?.includes(note)) ?? [];

export const describeMissingFeatures = (features: ComparedSystem["missingFeatures"] = []): string =>
  features.map(({ reason }) => reason).join("; ");

/** Describes the machines that the faults hit, failovers, the control run and unknown checks. */
export function describeEvents(
  { setup, result, control, notComparable, linearizable, checks }: ComparedSystem,
  { faults }: Pick<Comparison, "faults">,
): readonly string[] {
  if (notComparable !== undefined) return [];
  const { leadership } = result!.facts;
  const reasons = [linearizable, ...checks].flatMap(({ result, notGuaranteed }) =>
    result === "not-seen" && notGuaranteed !== undefined ? [notGuaranteed] : [],
  );
  const unknown = [{ ...linearizable, name: "linearizable" }, ...checks]
    .filter(({ verdict }) => verdict === "unknown")
    .map((check) => `"${getCheckLabel(check)}" is unknown: ${check.reason}`);
  return [
    ...describeOwnFaults(setup?.faults ?? [], faults),
    ...(leadership === undefined ? [] : [describeLeadership(leadership, faults.length > 0)]),
    ...(control === undefined ? [] : [describeControl(control, checks)]),
    ...(reasons.length === 0 ? [] : [`not guaranteed: ${[...new Set(reasons)].join("; ")}`]),
    ...unknown,
  ];
}

/** Lists the faults whose targets the shared description does not name, such as "the leader". */
function describeOwnFaults(own: readonly FaultBand[], shared: readonly FaultBand[]): string[] {
  // The suffix "-1" of a zone's first storage node does not distinguish targets.
  const normalize = (target: string) => target.replace(/(storage-\S+)-1\b/g, "$1");
  const known = new Set(shared.map(({ about: target }) => normalize(target)));
  const others = own.filter(({ about: target }) => !known.has(normalize(target)));
  const texts = [
    ...new Set(others.map(({ name, label = name, about: target }) => `${label} ${target}`)),
  ];
  return texts.length === 0 ? [] : [`faults here: ${listFirst(texts)}`];
}

function describeLeadership(
  { title, first, takeovers }: LeadershipFacts,
  hasFaults: boolean,
): string {
  const start = `${title} on ${listFirst(first)}`;
  if (takeovers.length === 0) return hasFaults ? `${start}; no failover` : start;
  const events = takeovers.map(({ machine, at }, index) => {
    const previous = takeovers[index - 1]?.machine ?? first.join();
    return `${machine} ${machine === previous ? "resumed" : "took over"} at ${instantText(at, 1)}`;
  });
  return `${start}; ${listFirst(events)}`;
}

/** A control run repeats a run with another value of an assumed setting, to test the assumption. */
export function describeControl(
  { setting, assumed, value, decides: dependentChecks, figures }: ControlRun,
  compared: readonly ComparedCheck[] = [],
): string {
  const { lost, staleReads } = figures;
  const metrics = [
    ...(lost === undefined ? [] : [`${countOf(lost.value, "write")} lost`]),
    ...(staleReads === undefined ? [] : [`${shareText(staleReads.value)} stale reads`]),
  ];
  const measured = metrics.length === 0 ? "" : ` (${metrics.join(", ")})`;
  const checks = dependentChecks
    .map((name) => `"${getCheckLabel(compared.find((each) => each.name === name) ?? { name })}"`)
    .join(" and ");
  return dependentChecks.length === 0
    ? `assumes ${setting}=${assumed}; a control run with ${value} has the same violations${measured}`
    : `* assumes ${setting}=${assumed}; a control run with ${value} does not violate ${checks}${measured}`;
}

/** Lists the violated checks with their evidence, except linearizability and unmet expectations. */
export const listViolatedChecks = ({
  checks,
  expectations = [],
}: ComparedSystem): readonly string[] =>
  checks
    .filter(({ verdict }) => verdict === "broken")
    .filter(
      ({ name }) => !expectations.some((each) => each.name === name && each.verdict === "broken"),
    )
    .map((check) => `violates "${getCheckLabel(check)}": ${check.reason}`);

/** Names the failed checks that only a comparison makes, and that the scorecard therefore lacks. */
export const listFurtherViolations = ({ checks, result }: ComparedSystem): readonly string[] =>
  checks
    .filter(({ aspect, verdict }) => verdict === "broken" && aspect !== "loss")
    .filter(({ name }) => result?.properties.every((each) => each.name !== name))
    .map((check) => `violates "${getCheckLabel(check)}"`);

/**
 * Describes faults on machines that only some databases have. Returns undefined if every fault
 * applied to all databases.
 */
export function describeInapplicableFaults(systems: readonly ComparedSystem[]): string | undefined {
  const lacking = [...new Set(systems.flatMap(({ lacks = [] }) => lacks))];
  if (lacking.length === 0) return undefined;
  return `not every database has ${lacking.join(", ")}, so these faults affected only some of them`;
}

/** Describes the checks and assumptions of a comparison over many seeds, with failures first. */
export function describeSeedResults(seeds: readonly Comparison[], listsPassed = false) {
  const { systems, notes = [] } = seeds[0]!;
  const all = seeds.flatMap((each) => each.systems);
  const checks = all.flatMap((it) => listChecks(it).map((check) => ({ ...check, system: it })));
  // The table of expectations has their results.
  const shown = checks.filter(
    ({ name, system }) => listsPassed || !system.expectations?.some((it) => it.name === name),
  );
  const describeChecks = (result: CheckResult) =>
    Array.from(
      groupBy(
        shown.filter((it) => it.result === result),
        (it) => it.label ?? it.name,
      ),
      ([label, found]) => {
        const counts = Array.from(
          groupBy(found, ({ system }) => system.name),
          ([name, { length }]) => `${name} (${countOf(length, "seed")})`,
        );
        const predicate = result === "not-seen" ? "not guaranteed, with no violation seen" : result;
        return `"${label}" is ${predicate}: ${counts.join(", ")}`;
      },
    );
  const describeSystem = ({ name, notComparable, missingFeatures }: ComparedSystem) => {
    const controls = all.flatMap((it) =>
      it.name === name && it.control?.decides[0] ? it.control : [],
    );
    const { setting, assumed, value } = controls[0] ?? {};
    return [
      notComparable && `was not compared, because ${notComparable}`,
      missingFeatures && `left out: ${describeMissingFeatures(missingFeatures)}`,
      setting &&
        `assumes ${setting}=${assumed}; with ${value}, a violation disappears on ${countOf(controls.length, "seed")}`,
    ].flatMap((text) => (text ? `${name} ${text}` : []));
  };
  return [
    ...systems.flatMap(describeSystem),
    ...notes.map((note) => `${capitalize(note)}.`),
    ...(["violated", "unknown"] as const).flatMap(describeChecks),
    ...(listsPassed ? (["not-seen", "guaranteed"] as const).flatMap(describeChecks) : []),
  ];
}
