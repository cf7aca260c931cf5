/** Describes one database's availability, consistency and loss in a few words each. */

import type { CheckOutcome, ComparedSystem } from "../../properties/comparison-result.ts";
import { countOf } from "../../properties/number-text.ts";
import type { OutcomeEntry } from "../../properties/outcome/outcome.ts";
import { capitalizeFirst } from "../panels/verdict-badge.ts";
import { findCheckLabel, getCheckResult } from "./check-names.ts";
import { formatSystemMetric } from "./metric-text.ts";

const minAvailable = 0.95;
const maxUnavailable = 0.05;

function classifyShares(shares: readonly number[]): OutcomeEntry {
  if (Math.min(...shares) >= minAvailable) return { tone: "good", text: "Available" };
  if (Math.max(...shares) < maxUnavailable) return { tone: "bad", text: "Unavailable" };
  return { tone: "degraded", text: "Partly available" };
}

/** Describes the requests of the clients on one side of a network partition. */
export function describeSide(
  system: ComparedSystem,
  side: "Minority" | "Majority",
): OutcomeEntry | undefined {
  const getShare = (name: string) => system.figures[name]?.value;
  const measured = [
    { noun: "writes", name: `writeAvailability${side}` },
    { noun: "reads", name: `readAvailability${side}` },
  ].filter(({ name }) => name in system.figures);
  const all = { noun: "requests", name: `availability${side}` };
  const kinds = measured.length === 0 && all.name in system.figures ? [all] : measured;
  if (kinds.length === 0) return undefined;
  const entry = classifyShares(kinds.map(({ name }) => getShare(name)!));
  const detail = kinds
    .map(({ noun, name }) => `${noun} ${formatSystemMetric(system, name)}`)
    .join(", ");
  if (entry.tone === "good") return { ...entry, detail };
  if ((getShare(`availability${side}AfterFailover`) ?? 0) >= minAvailable)
    return { tone: "degraded", text: "Available after failover", detail };
  const rejectsWrites = (getShare(`writeAvailability${side}`) ?? 1) < maxUnavailable;
  return entry.tone === "degraded" && rejectsWrites
    ? { tone: "bad", text: "Unavailable for writes", detail }
    : { ...entry, detail };
}

/** Describes the requests during the faults, or all requests of a run without faults. */
export function describeAvailability(
  system: ComparedSystem,
  hasFaults: boolean,
): OutcomeEntry | undefined {
  const name = hasFaults ? "availabilityDuringFaults" : "availability";
  const share = system.figures[name];
  if (share === undefined) return undefined;
  const entry = classifyShares([share.value]);
  const served = `${formatSystemMetric(system, name)} served`;
  if (!hasFaults) return { tone: entry.tone, text: served };
  const outage = formatSystemMetric(system, "longestOutage");
  return { ...entry, detail: outage ? `${served}, longest write outage ${outage}` : served };
}

const survivalCheck = "acknowledged-writes-survive";

const adjectives: Readonly<Record<string, string>> = {
  linearizable: "linearizable",
  "transactions-serializable": "serializable",
};

const quoteCheck = (system: ComparedSystem, name: string): string =>
  `"${findCheckLabel([system], name)}"`;

const markAssumption = ({ control }: ComparedSystem, check: string): string =>
  control?.decides.includes(check) ? "*" : "";

const describeGuarantee = (checks: readonly CheckOutcome[]): string =>
  checks.every((check) => getCheckResult(check) === "guaranteed")
    ? "guaranteed"
    : "in this run; not guaranteed";

const getCount = ({ figures }: ComparedSystem, name: string): number => figures[name]?.value ?? 0;

/** Covers every history check except the survival of writes, which `describeLoss` covers. */
export function describeConsistency(system: ComparedSystem): OutcomeEntry {
  const checks = [{ ...system.linearizable, name: "linearizable" }, ...system.checks].filter(
    ({ name }) => name !== survivalCheck,
  );
  const [violation, ...others] = checks
    .filter(({ verdict }) => verdict === "broken")
    .map(({ name }) => {
      const text =
        name in adjectives ? `not ${adjectives[name]}` : `violates ${quoteCheck(system, name)}`;
      return `${text}${markAssumption(system, name)}`;
    });
  if (violation !== undefined) {
    const [diverged, repeated] = ["divergentKeys", "appliedTwice"].map((name) =>
      getCount(system, name),
    );
    const detail = [
      getCount(system, "staleReads") > 0 &&
        `${formatSystemMetric(system, "staleReads")} stale reads`,
      diverged && `${countOf(diverged, "key")} diverged`,
      repeated && `at least ${countOf(repeated, "increment")} applied twice`,
      ...others,
    ]
      .filter(Boolean)
      .join(", ");
    return { tone: "bad", text: capitalizeFirst(violation), ...(detail !== "" && { detail }) };
  }
  const models = checks.filter(({ name }) => name in adjectives);
  const passed = models.filter(({ verdict }) => verdict === "holds");
  if (passed.length === 0) return { tone: "unknown", text: "Inconclusive" };
  const unknown = checks
    .filter(({ verdict }) => verdict === "unknown")
    .map(({ name }) => `${quoteCheck(system, name)} is inconclusive`);
  return {
    tone: "good",
    text: capitalizeFirst(passed.map(({ name }) => adjectives[name]).join(", ")),
    detail: [describeGuarantee(passed), ...unknown].join("; "),
  };
}

/** Returns undefined if no write was acknowledged, because none could have been lost. */
export function describeLoss(system: ComparedSystem): OutcomeEntry | undefined {
  const survival = system.checks.find(({ name }) => name === survivalCheck);
  const losses = (
    [
      ["acknowledgedRolledBack", "write", "rolled back"],
      ["lost", "write", "missing at the end"],
      ["lostIncrements", "increment", "lost"],
    ] as const
  )
    .filter(([name]) => getCount(system, name) > 0)
    .map(([name, noun, fate]) => `${countOf(getCount(system, name), noun)} ${fate}`);
  if (losses.length > 0 || survival?.verdict === "broken") {
    const [first = "Some", ...others] = losses;
    const text = `${first}${markAssumption(system, survivalCheck)}`;
    return { tone: "bad", text, ...(others.length > 0 && { detail: others.join(", ") }) };
  }
  if (survival === undefined) return undefined;
  return survival.verdict === "holds"
    ? { tone: "good", text: "None", detail: describeGuarantee([survival]) }
    : { tone: "unknown", text: "Inconclusive" };
}
