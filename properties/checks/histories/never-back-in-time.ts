import type { History, Operation } from "../../../sim/client/history.ts";
import { toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
  type HistoryCheck,
} from "../../contracts/property.ts";
import { requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import { getReadType, type ReadType } from "../../history-analysis/read-results.ts";
import { renumberReusedPositions } from "../../history-analysis/reused-positions.ts";
import {
  checkSessionGuarantees,
  type SessionGuarantee,
  type SessionViolation,
} from "../../history-analysis/session-reads.ts";
import { checkQueries } from "../../history-analysis/staleness/stale-queries.ts";
import { checkReads as checkStaleReads } from "../../history-analysis/staleness/stale-reads.ts";

const readDescriptions: Readonly<Record<ReadType, string>> = {
  strong: "A strongly consistent read",
  eventual: "An eventually consistent read",
  index: "A GSI read",
};

const citation =
  "claim U4; Terry et al., Session Guarantees for Weakly Consistent Replicated Data, 1994";

/** Checks read-your-writes and monotonic reads (Terry et al., PDIS 1994) for one type of read. */
export const neverBackInTime = (type: ReadType): HistoryCheck =>
  defineHistoryCheck({
    name: `${type}-reads-are-monotonic`,
    label: `${type} reads are monotonic`,
    aspect: "staleness",
    violation: type === "index" ? "index reads went back in time" : "reads went back in time",
    statement: `${readDescriptions[type]} never returns an older version than its client has written, or has seen in an earlier read of that type.`,
    source: citation,
    check: (history) => checkReads(history, type, ["read-your-writes", "monotonic-reads"]),
  });

/**
 * Causal consistency includes indirect knowledge: a client that reads a write depends on everything
 * that its writer had seen.
 */
export const causalReads = (type: ReadType): HistoryCheck =>
  defineHistoryCheck({
    name: `${type}-reads-are-causal`,
    label: `${type} reads are causal`,
    aspect: "staleness",
    violation: "reads violated causal order",
    statement: `${readDescriptions[type]} never returns a version older than one in its client's causal past.`,
    source: "claim U4; Ahamad et al., Causal Memory, 1995",
    check: (history) => checkReads(history, type, ["causal"]),
  });

/** Checks the other two session guarantees: monotonic writes and writes-follow-reads. */
export const writesKeepSessionOrder = defineHistoryCheck({
  name: "writes-keep-session-order",
  label: "writes keep session order",
  aspect: "consistency",
  violation: "writes out of order",
  statement:
    "A write is ordered after every version of the item that its client has already written or read.",
  source: citation,

  check({ operations }) {
    const {
      followed: dependentWrites,
      found: violations,
      unplaced: unversioned,
    } = checkSessionGuarantees(operations);
    const checked = Object.values(dependentWrites).reduce((sum, count) => sum + count, 0);
    if (checked === 0 && unversioned === 0)
      return createUnknownFinding("no client wrote an item that it had already read or written");
    const writeViolations = violations.filter(
      ({ guarantee }) => guarantee === "monotonic-writes" || guarantee === "writes-follow-reads",
    );
    const problem = "took effect before a version that the client had already seen";
    return createFinding(writeViolations, { checked, unversioned }, "write", problem);
  },
});

function checkReads(
  history: History,
  type: ReadType,
  guarantees: readonly SessionGuarantee[],
): Finding {
  const { operations } = renumberReusedPositions(history);
  const {
    seen: itemsRead,
    found: all,
    unplaced: unversioned,
    isCausalKnown,
  } = checkSessionGuarantees(operations);
  if (!isCausalKnown && guarantees.includes("causal")) {
    return {
      verdict: "unknown",
      checked: 0,
      reason: "the history is too large to track causality",
      isIncomplete: true,
    };
  }
  const absent = listReadsWithoutOwnItem(history, type);
  const checked = itemsRead[type] + absent.length;
  if (checked === 0 && unversioned === 0) {
    return { verdict: "unknown", checked, reason: `no ${type} read returned an item` };
  }
  const violations = all.filter((one) => one.type === type && guarantees.includes(one.guarantee));
  if (violations.length === 0 && absent[0] !== undefined) {
    const { process, request, invoked, completed = invoked } = absent[0];
    return {
      verdict: "broken",
      checked,
      reason: `${absent.length} of ${counted(checked, "read")} did not find an item that the client had written; the first was by ${process} (r${request}, ${toSeconds(invoked)} s)`,
      at: completed,
      operations: [request],
    };
  }
  const problem = "returned an older version than the client had already seen";
  const finding = createFinding(violations, { checked, unversioned }, "read", problem);
  const reads = operations.filter((each) => getReadType(each) === type);
  return requireObservedWrite(finding, operations, reads, `${type} read`);
}

/** A missing item has no version, but is older than the client's own write. */
function listReadsWithoutOwnItem(history: History, type: ReadType): readonly Operation[] {
  const gets = checkStaleReads(history).stale.filter(({ missing }) => missing === "own");
  const pages = checkQueries(history, history.indexDefinitions ?? []).missing.filter(
    ({ own }) => own > 0,
  );
  const requests = new Set([...gets, ...pages].map(({ request }) => request));
  return history.operations.filter(
    (each) => each.phase === "load" && requests.has(each.request) && getReadType(each) === type,
  );
}

function createFinding(
  violations: readonly SessionViolation[],
  { checked, unversioned }: { readonly checked: number; readonly unversioned: number },
  noun: string,
  problem: string,
): Finding {
  const [first] = violations;
  const reason = `${violations.length} of ${counted(checked, noun)} ${problem}`;
  if (first === undefined && unversioned > 0) {
    const explanation = `${counted(unversioned, "response does", "responses do")} not include a version`;
    return {
      verdict: "unknown",
      checked,
      reason: checked === 0 ? explanation : `${reason}; ${explanation}`,
    };
  }
  if (first === undefined) return { verdict: "holds", checked, reason };
  const { operation, item, version, known: newerVersion, by: earlier, guarantee } = first;
  const { process, request, invoked, completed } = operation;
  return {
    verdict: "broken",
    checked,
    reason:
      `${reason}; the first was on ${item}, by ${process} (r${request}, ${toSeconds(invoked)} s): ` +
      `version ${version} after version ${newerVersion} violates ${guarantee}`,
    at: completed ?? invoked,
    operations: [earlier.request, request],
  };
}
