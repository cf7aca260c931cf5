/** Finds what the history shows about consistency, whether or not the system guarantees it. */

import { acknowledgedWritesSurvive } from "../../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { allRequestsLinearizable } from "../../../../properties/checks/histories/all-requests-linearizable.ts";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import { noStaleReads } from "../../../../properties/checks/histories/no-stale-reads.ts";
import { transactionsSerializable } from "../../../../properties/checks/histories/transactions-serializable.ts";
import {
  type Finding,
  type HistoryCheck,
  runCheck,
} from "../../../../properties/contracts/property.ts";
import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import {
  mergeRegionalReplicas,
  onRewrittenHistory,
} from "../../../../properties/history-analysis/history-rewrite.ts";
import { stripKeyHashes } from "../../../../properties/recorders/readable-keys.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import { type History, isWeak, type Operation } from "../../../../sim/client/history.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import { toPropertyResult } from "./check-result.ts";
import { maxOperations } from "./select-checks.ts";
import type { ExplainNoGuarantee } from "./standing.ts";

export const canCheckWhole = (history: History): boolean =>
  history.operations.length <= maxOperations && !lacksSystemWrites(history);

/** @param checked the results of the run's own checks */
export function checkWholeHistory(
  system: System,
  history: History,
  checked: readonly PropertyResult[],
): Finding {
  const { operations } = history;
  const own = checked.find(({ name }) => name === linearizable.name);
  return own && own.verdict !== "broken" && !own.notGuaranteed && !operations.some(isWeakOrRegional)
    ? { verdict: own.verdict, checked: own.checked, reason: own.reason }
    : allRequestsLinearizable(getSystemChecks(system).hidesCounterValues).check(history);
}

/** Runs a check that the case does not expect, so that its failure does not change the verdict. */
export function examineHistory(
  check: HistoryCheck,
  history: History,
  explainNoGuarantee: ExplainNoGuarantee,
): PropertyResult {
  const [finding, reason] = [runCheck(check, history), explainNoGuarantee(check)];
  return finding.verdict === "broken"
    ? toPropertyResult(check, finding, "broken", reason, reason)
    : toPropertyResult(check, finding, "holds", undefined, reason);
}

export const serializableAcrossRegions = onRewrittenHistory(
  transactionsSerializable,
  mergeRegionalReplicas,
);

/** Checks a scenario file's transactions even at an isolation level that is not serializable. */
export function examineTransactions(
  history: History,
  checked: readonly PropertyResult[],
  explainNoGuarantee: ExplainNoGuarantee,
): readonly PropertyResult[] {
  const isNeeded =
    checked.some(({ expectation }) => expectation) &&
    checked.every(({ name }) => name !== transactionsSerializable.name) &&
    history.operations.some(({ parts }) => parts !== undefined);
  const row = isNeeded && examineHistory(serializableAcrossRegions, history, explainNoGuarantee);
  return row && row.verdict !== "unknown" ? [row] : [];
}

/** A read after a scheduled job or a row's expiry returns a state that no operation explains. */
const lacksSystemWrites = ({ finalState }: History): boolean =>
  Boolean(finalState?.serviceWrites?.length) ||
  (finalState?.timeToLive !== undefined && finalState.timeToLive <= finalState.at);

const isWeakOrRegional = (each: Operation): boolean =>
  isWeak(each) || (each.parts?.[0] ?? each).item?.table?.includes(":") === true;

export function summarizeConsistency(
  finding: Finding | undefined,
  explainNoGuarantee: ExplainNoGuarantee,
): Pick<CaseFacts, "linearizability" | "notGuaranteed"> {
  const notGuaranteed = explainNoGuarantee(linearizable);
  const freshness = explainNoGuarantee(noStaleReads);
  const durability = explainNoGuarantee(acknowledgedWritesSurvive);
  return {
    ...(finding && {
      linearizability: {
        verdict: finding.verdict,
        reason: stripKeyHashes(finding.reason),
        ...(finding.verdict === "unknown" && finding.checked === 0 && { lacksEvidence: true }),
        ...(notGuaranteed && { notGuaranteed }),
      },
    }),
    ...((freshness ?? durability) && {
      notGuaranteed: { ...(freshness && { freshness }), ...(durability && { durability }) },
    }),
  };
}
