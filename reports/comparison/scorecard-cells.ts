/** Describes one database's availability, consistency and loss in a few words each. */

import { withStandardNames } from "../../properties/metrics/metric-aliases.ts";
import { minAvailableShare } from "../../properties/outcome/cap.ts";
import { countOf } from "../../properties/outcome/number-text.ts";
import type { ScorecardCell } from "../../properties/outcome/scorecard.ts";
import type {
  CheckOutcome,
  ComparedCheck,
  ComparedSystem,
} from "../../properties/results/comparison-result.ts";
import { minOutage } from "../../sim/client/outage.ts";
import { capitalizeFirst } from "../panels/verdict-badge.ts";
import { findCheckLabel, isPromised } from "./check-names.ts";
import { formatSystemMetric } from "./metric-text.ts";

const maxUnavailableShare = 0.05;

const available = { tone: "good", text: "Available" } as const;
const unavailable = { tone: "degraded", text: "Unavailable" } as const;

function classifyShares(shares: readonly number[]): ScorecardCell {
  if (Math.min(...shares) >= minAvailableShare) return available;
  if (Math.max(...shares) < maxUnavailableShare) return unavailable;
  return { tone: "degraded", text: "Partly available" };
}

/** Describes the requests of the clients on one side of a network partition. */
export function describeSide(
  system: ComparedSystem,
  side: "Minority" | "Majority",
): ScorecardCell | undefined {
  const getShare = (name: string) => withStandardNames(system.figures)[name]?.value;
  const measuredKinds = [
    { noun: "writes", name: `writeAvailability${side}` },
    { noun: "reads", name: `readAvailability${side}` },
  ].filter(({ name }) => name in system.figures);
  const combined = { noun: "requests", name: `availability${side}` };
  const kinds =
    measuredKinds.length === 0 && combined.name in system.figures ? [combined] : measuredKinds;
  if (kinds.length === 0) return undefined;
  const entry = classifyShares(kinds.map(({ name }) => getShare(name)!));
  const detail = kinds
    .map(({ noun, name }) => `${noun} ${formatSystemMetric(system, name)}`)
    .join(", ");
  const cell = { ...entry, detail, brief: formatSystemMetric(system, combined.name) };
  if (entry === available) return cell;
  const lateShares = kinds.flatMap(({ name }) => getShare(`${name}SteadyState`) ?? []);
  const late = lateShares.length === kinds.length ? classifyShares(lateShares) : entry;
  const hasFailedOver = (getShare(`availability${side}AfterFailover`) ?? 0) >= minAvailableShare;
  if (hasFailedOver || late === available)
    return { ...cell, text: `Available after ${hasFailedOver ? "failover" : "a delay"}` };
  if (entry === unavailable) return cell;
  if (late === unavailable) return { ...cell, text: "Became unavailable" };
  const rejectsWrites = (getShare(`writeAvailability${side}`) ?? 1) < maxUnavailableShare;
  return rejectsWrites ? { ...cell, text: "Unavailable for writes" } : cell;
}

/** Describes the requests during the faults, or all requests of a run without faults. */
export function describeAvailability(
  system: ComparedSystem,
  hasFaults: boolean,
): ScorecardCell | undefined {
  const name = hasFaults ? "availabilityDuringFaults" : "availability";
  const share = withStandardNames(system.figures)[name];
  if (share === undefined) return undefined;
  // The overall share includes throttled requests, which have their own cell.
  const throttled = hasFaults ? 0 : getValue(system, "throttledRequestShare");
  const entry = classifyShares([share.value + throttled]);
  const brief = formatSystemMetric(system, name)!;
  if (!hasFaults) return { tone: throttled > 0 ? "degraded" : entry.tone, text: brief };
  return { ...entry, brief, detail: `${brief} served` };
}

export function describeOutage(system: ComparedSystem): ScorecardCell | undefined {
  const isMinority = getValue(system, "minorityOutage") > getValue(system, "longestOutage");
  const name = isMinority ? "minorityOutage" : "longestOutage";
  const text = formatSystemMetric(system, name);
  if (text === undefined) return undefined;
  // A shorter wait is only the latency of a request.
  if (getValue(system, name) * 1_000 >= minOutage) return { tone: "degraded", text };
  return system.atLeast?.includes(name)
    ? { tone: "unknown", text }
    : { tone: "good", text: "None" };
}

/** Returns undefined if the database throttled no request. */
export function describeThrottling(system: ComparedSystem): ScorecardCell | undefined {
  const share = formatSystemMetric(system, "throttledRequestShare");
  return share === undefined
    ? undefined
    : { tone: "degraded", text: share, detail: "over a capacity limit" };
}

/** Returns undefined unless the database updates an index asynchronously. */
export function describeIndexLag(system: ComparedSystem): ScorecardCell | undefined {
  const [median, max] = ["P50", "Max"].map((name) => formatSystemMetric(system, `indexLag${name}`));
  if (median === undefined) return undefined;
  const text = `Median ${median}${system.isIndexLagAssumed ? " (assumed)" : ""}`;
  return { tone: "unknown", text, ...(max && { detail: `max ${max}` }) };
}

const survivalCheck = "acknowledged-writes-survive";
const updatesCheck = "no-lost-updates";

const consistencyModels: Readonly<Record<string, string>> = {
  linearizable: "linearizable",
  "transactions-serializable": "serializable",
};

const quoteCheck = (system: ComparedSystem, name: string): string =>
  `"${findCheckLabel([system], name)}"`;

/** Returns an asterisk if the violation disappears when an assumed setting changes. */
const markAssumption = ({ control }: ComparedSystem, check: string): string =>
  control?.decides.includes(check) ? "*" : "";

const getValue = ({ figures }: ComparedSystem, name: string): number =>
  withStandardNames(figures)[name]?.value ?? 0;

/** As in `run`, lost data and wrong results are bad even if the configuration allows them. */
function describeViolation(
  text: string,
  details: readonly string[],
  violated: readonly CheckOutcome[],
  isHarmful = false,
): ScorecardCell {
  const isGuaranteed = violated.some(isPromised);
  return {
    tone: isGuaranteed || isHarmful ? "bad" : "degraded",
    text: capitalizeFirst(text),
    detail: [isGuaranteed ? "violates a guarantee" : "not guaranteed", details.join(", ")]
      .filter(Boolean)
      .join("; "),
  };
}

type NamedCheck = CheckOutcome & Pick<ComparedCheck, "name" | "aspect">;

const isBroken = ({ verdict }: CheckOutcome): boolean => verdict === "broken";

const isAboutConsistency = ({ name, aspect }: NamedCheck): boolean =>
  name !== survivalCheck && aspect !== "availability" && aspect !== "other";

/** Covers the history checks of consistency. `describeLoss` covers the survival of writes. */
export function describeConsistency(system: ComparedSystem): ScorecardCell {
  const checks = [{ ...system.linearizable, name: "linearizable" }, ...system.checks].filter(
    isAboutConsistency,
  );
  const violated = checks.filter(isBroken);
  const [violation, ...others] = violated.map(({ name }) => {
    const text =
      name in consistencyModels
        ? `not ${consistencyModels[name]}`
        : `violates ${quoteCheck(system, name)}`;
    return `${text}${markAssumption(system, name)}`;
  });
  const isHarmful = violated.some(
    ({ name, aspect }: NamedCheck) => name !== "linearizable" && aspect !== "staleness",
  );
  if (violation !== undefined)
    return describeViolation(violation, [...listAnomalies(system), ...others], violated, isHarmful);
  if (getValue(system, "indexOwnWriteMissRate") > 0) {
    const share = formatSystemMetric(system, "indexOwnWriteMissRate");
    return describeViolation("stale index reads", [`${share} missed the client's own write`], []);
  }
  return describeUnviolatedChecks(system, checks);
}

function describeUnviolatedChecks(
  system: ComparedSystem,
  checks: readonly NamedCheck[],
): ScorecardCell {
  const passed = checks.filter(
    ({ name, verdict }) => name in consistencyModels && verdict === "holds",
  );
  if (passed.length === 0) return { tone: "unknown", text: "Inconclusive" };
  const inconclusive = checks
    .filter(({ verdict }) => verdict === "unknown")
    .map(({ name }) => `${quoteCheck(system, name)} is inconclusive`);
  const listModels = (models: readonly NamedCheck[]) =>
    models.map(({ name }) => consistencyModels[name]).join(", ");
  if (checks.every(isPromised)) {
    const detail = ["guaranteed", ...inconclusive].join("; ");
    return { tone: "good", text: capitalizeFirst(listModels(passed)), detail };
  }
  const promised = listModels(passed.filter(isPromised));
  const guarantee = promised === "" ? "not guaranteed" : `only guaranteed to be ${promised}`;
  return {
    tone: "unknown",
    text: "No violation in this run",
    brief: "no violation seen",
    detail: [guarantee, ...inconclusive].join("; "),
  };
}

function listAnomalies(system: ComparedSystem): readonly string[] {
  const diverged = getValue(system, "divergentKeys");
  const repeated = getValue(system, "appliedTwice");
  return [
    getValue(system, "staleReads") > 0 && `${formatSystemMetric(system, "staleReads")} stale reads`,
    diverged > 0 && `${countOf(diverged, "key")} diverged`,
    repeated > 0 && `at least ${countOf(repeated, "increment")} applied twice`,
  ].filter((text) => text !== false);
}

/** Returns undefined if no write was acknowledged, because none could have been lost. */
export function describeLoss(system: ComparedSystem): ScorecardCell | undefined {
  const survival = system.checks.find(({ name }) => name === survivalCheck);
  const checks = system.checks.filter((each) => each === survival || each.name === updatesCheck);
  const losses = (
    [
      ["lost", "write", "lost"],
      ["writeConflicts", "write", "overwritten by another Region"],
      ["lostIncrements", "increment", "lost"],
      ["missedByFinalReads", "write", "missed by the final reads"],
    ] as const
  )
    .filter(([name]) => getValue(system, name) > 0)
    .map(([name, noun, predicate]) => `${countOf(getValue(system, name), noun)} ${predicate}`);
  if (losses.length > 0 || survival?.verdict === "broken") {
    const [first = "some", ...others] = losses;
    const text = `${first}${markAssumption(system, survivalCheck)}`;
    const isHarmful =
      losses.length === 0 || ["lost", "lostIncrements"].some((name) => getValue(system, name) > 0);
    return {
      ...describeViolation(text, others, checks.filter(isBroken), isHarmful),
      brief: text.replace(/ writes? lost/, ""),
    };
  }
  if (survival === undefined) return undefined;
  if (survival.verdict !== "holds") return { tone: "unknown", text: "Inconclusive" };
  return checks.every(isPromised)
    ? { tone: "good", text: "None", detail: "guaranteed" }
    : { tone: "unknown", text: "None in this run", brief: "none", detail: "not guaranteed" };
}
