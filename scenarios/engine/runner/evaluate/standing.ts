/** Derives the standing of a check, guaranteed or not, from what its system declares. */

import { acknowledgedWritesSurvive } from "../../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import { readExemption } from "../../../../properties/contracts/check-errors.ts";
import {
  dropLaterFaults,
  type Guarantee,
  type RunConditions,
} from "../../../../properties/contracts/guarantee.ts";
import type { Finding, Property } from "../../../../properties/contracts/property.ts";
import { explainWeakLevel } from "../../../../properties/contracts/read-checks.ts";
import type { SystemChecks } from "../../../../properties/contracts/system-checks.ts";
import { findStaleShare } from "../../../../properties/metrics/staleness/stale-shares.ts";
import { isWeak, type Operation } from "../../../../sim/client/history.ts";
import { isViolatedBefore } from "./exemption-start.ts";

/**
 * Returns why the system does not guarantee a check in this run, or undefined if it does. Without a
 * finding, the answer covers the whole workload. With one, it covers what the check examined.
 */
export type ExplainNoGuarantee = (check: Property, finding?: Finding) => string | undefined;

/** A guarantee with everything that needs the states of the roles already evaluated. */
export interface AssessedGuarantee {
  readonly guarantee: Guarantee;
  /** The guarantee's check, with its hints if the run selected it. */
  readonly check: Property;
  readonly isRelevant: boolean;
  readonly exemption: string | undefined;
  /** When the exemption begins. Undefined if it covers the whole run. */
  readonly exemptionStart: number | undefined;
  readonly caveat: string | undefined;
}

const undeclared = "the system declares no such guarantee";

/** These follow from linearizability. The value says whether the check examines weak reads. */
const impliedByLinearizability = new Map([
  ["linearizable", true],
  ["no-stale-reads", true],
  ["no-stale-rows-in-queries", true],
  ["strong-reads-are-monotonic", false],
  ["strong-reads-are-causal", false],
  ["eventual-reads-are-monotonic", true],
  ["eventual-reads-are-causal", true],
  ["index-reads-are-monotonic", true],
  ["index-reads-are-causal", true],
  ["writes-keep-session-order", false],
  ["log-order-is-linearizable", false],
]);

/** These follow from linearizability or serializability, if the clients update items safely. */
const updateChecks = ["no-lost-updates", "total-balance-is-constant"];

/** The other built-in history checks of what a database may or may not promise. */
const needDeclaration = [
  "acknowledged-writes-survive",
  "transactions-serializable",
  "transfers-apply-once",
  "queries-are-correct",
  "scans-are-complete",
  "recovers-after-healing",
  "progress-during-faults",
  "timed-out-writes-are-absent",
  "timed-out-writes-do-nothing",
  "set-additions-survive",
  "set-removals-survive",
];

export function deriveStandings(
  { invariantExemptions = [], explainWeakRead = explainWeakLevel, listUnguaranteed }: SystemChecks,
  assessed: readonly AssessedGuarantee[],
  conditions: RunConditions,
): ExplainNoGuarantee {
  const { settings, faults, falseFlushes, machines, marks } = conditions;
  const { operations } = conditions.history;
  const unguaranteed = new Map(Object.entries(listUnguaranteed?.(conditions) ?? {}));
  const findGuarantee = (id: string) =>
    assessed.find(({ isRelevant, check }) => isRelevant && check.name === id) ??
    assessed.find(({ guarantee }) => guarantee.covers?.includes(id));
  const findExemption = ({ exemption, exemptionStart }: AssessedGuarantee, finding?: Finding) =>
    isViolatedBefore(exemptionStart, finding, operations) ? undefined : exemption;
  const explain = (found: AssessedGuarantee | undefined, finding?: Finding) =>
    found ? (findExemption(found, finding) ?? found.caveat) : undeclared;
  const linearizability = findGuarantee(linearizable.name);

  function explainWeakReads(examines?: (read: Operation) => boolean): string | undefined {
    for (const each of operations) {
      const reason =
        isWeakRead(each) &&
        examines?.(each) !== false &&
        explainWeakRead(each.consistency!, settings);
      if (reason) return reason;
    }
    return undefined;
  }

  function explainImplied(
    name: string,
    finding: Finding | undefined,
    found = findGuarantee(name),
    examines?: (read: Operation) => boolean,
  ) {
    // A weak read needs no fault to be stale, so it is the nearer reason.
    const reason =
      (impliedByLinearizability.get(name) ? explainWeakReads(examines) : undefined) ??
      explain(linearizability, finding);
    // A guarantee of its own, such as overlapping quorums, needs no linearizability.
    return reason && found && found !== linearizability ? explain(found, finding) : reason;
  }

  function explainInvariant(name: string, failedAt: number | undefined) {
    for (const { invariants, exemption } of invariantExemptions) {
      if (!invariants.includes(name)) continue;
      // A fault cannot excuse a violation that preceded it.
      const run = { settings, faults, falseFlushes, machines, marks };
      const reason = exemption(dropLaterFaults(run, failedAt ?? Infinity), failedAt);
      if (reason) return readExemption(name, reason);
    }
    return undefined;
  }

  return (check, finding) => {
    const { name } = check;
    if (check.kind === "invariant")
      return (
        explainInvariant(name, finding?.at) ??
        (finding?.verdict === "holds" ? unguaranteed.get(name) : undefined)
      );
    const ofMetric = check.upperLimit !== undefined && unguaranteed.get(check.metric ?? "");
    if (ofMetric) return ofMetric;
    const found = findGuarantee(name);
    const isAsDeclared = [found?.check, found?.guarantee.property, linearizable].includes(check);
    if (found && finding && isAsDeclared)
      return finding.verdict === "broken" ? findExemption(found, finding) : explain(found);
    const share = findStaleShare(check);
    if (share) return explainImplied(share.check, finding, undefined, share.counts);
    if (check.metric === "lost" && check.upperLimit !== undefined)
      return explain(findGuarantee(acknowledgedWritesSurvive.name));
    if (check.kind !== "history") return found && explain(found);

    if (impliedByLinearizability.has(name)) return explainImplied(name, finding, found);
    if (updateChecks.includes(name)) {
      const hasTransactions = operations.some(({ parts }) => parts !== undefined);
      const basis = hasTransactions ? findGuarantee("transactions-serializable") : found;
      return explainUnsafeUpdates(operations) ?? explain(basis ?? linearizability, finding);
    }
    const isServiceLimit = check.isNumeric && check.aspect === "availability";
    return found || isServiceLimit || needDeclaration.includes(name)
      ? explain(found, finding)
      : undefined;
  };
}

const isWeakRead = (each: Operation): boolean =>
  each.phase === "load" &&
  (each.kind === "get" || each.kind === "query" || each.kind === "scan") &&
  isWeak(each);

/** No database can keep a counter correct for such clients. */
function explainUnsafeUpdates(operations: readonly Operation[]): string | undefined {
  for (const { kind, phase, condition, argument, attempt } of operations) {
    if (phase !== "load" || condition !== undefined) continue;
    if (kind === "put" && typeof argument === "number")
      return "a put without a condition can overwrite another client's update";
    if (kind === "update" && attempt > 0)
      return "a client retried an increment, which is not idempotent";
  }
  return undefined;
}
