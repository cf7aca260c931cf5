/**
 * Finds out when a failure became observable. A result's own time is that of the violation's
 * subject, such as the acknowledgment of a write that is lost much later.
 */

import type { History, Operation } from "../../sim/client/history.ts";
import { type HistoryCheck, runCheck } from "../contracts/property.ts";
import type { PropertyResult } from "../results/run-result.ts";

export interface FailureMoment {
  /** In µs. Undefined if the failure is known only at the end of the run. */
  readonly at: number | undefined;
  /** The operations that show the failure, including final reads. */
  readonly cited: readonly Operation[];
  /** True if the failure was found by inspecting the nodes at the end of the run. */
  readonly needsFinalState?: boolean;
}

/** @param check the check that failed, if it examines the history */
export function findFailureMoment(
  { kind, aspect, at, reason, operations: ids, isNumeric }: PropertyResult,
  check: HistoryCheck | undefined,
  history: History,
): FailureMoment {
  const named = [...reason.matchAll(/\br(\d+)\b/g)].map(([, id]) => Number(id));
  const citedIds = new Set<number>(named.length > 0 ? named : ids);
  const cited = history.operations.filter(({ request }) => citedIds.has(request));
  if (kind === "invariant") return { at, cited };
  if (kind === "final") return { at: undefined, cited, needsFinalState: true };
  if (check?.needsAudit) return findInFinalReads(check, history, cited);
  // An outage is dated by its start, when it had not yet exceeded any limit.
  if (at === undefined || (isNumeric && cited.length === 0)) return { at: undefined, cited };
  // A timeout proves nothing about safety.
  const evidence = cited.filter(({ outcome }) => outcome !== "info" || aspect === "availability");
  return { at: findLastEnd(evidence, at), cited };
}

/** @param failedAt is the end of the run if the failure's own time is unknown or too early */
export function describeFailure({ at, needsFinalState }: FailureMoment, failedAt: number): string {
  const ending = needsFinalState ? " on the nodes' final state" : " at the end of the run";
  return `the check fails${failedAt === at ? "" : ending}`;
}

/** More final reads than this are not listed. */
const maxFinalReads = 12;

/** Uses the last final read of each cited item, or of every item if none is cited. */
function findInFinalReads(
  check: HistoryCheck,
  history: History,
  cited: readonly Operation[],
): FailureMoment {
  const keys = cited.flatMap((each) => [each, ...(each.parts ?? [])].map(({ key }) => key));
  const operations = history.operations.filter(
    ({ phase, key }) => phase !== "audit" || keys.length === 0 || keys.includes(key),
  );
  const attempts = operations.filter(({ phase }) => phase === "audit");
  const reads = [...new Map(attempts.map((read) => [read.key, read])).values()];
  // This history lacks the final state of the replicas, which may be the only evidence.
  const needsFinalState = runCheck(check, { ...history, operations }).verdict !== "broken";
  return {
    at: needsFinalState || reads.length === 0 ? undefined : findLastEnd(reads),
    cited: reads.length > maxFinalReads ? cited : [...cited, ...reads],
    needsFinalState,
  };
}

/** Returns undefined if an operation is still in flight at the end of the run. */
const findLastEnd = (operations: readonly Operation[], min = 0): number | undefined =>
  operations.some(({ completed }) => completed === undefined)
    ? undefined
    : operations.reduce((max, { completed }) => Math.max(max, completed!), min);
