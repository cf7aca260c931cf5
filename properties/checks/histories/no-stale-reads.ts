import { getStart } from "../../../sim/client/event-order.ts";
import { type History, isPaged, type Operation } from "../../../sim/client/history.ts";
import { type SimTime, toMs } from "../../../sim/kernel/time.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type Finding, type HistoryCheck } from "../../contracts/property.ts";
import { getRegionlessItemName } from "../../history-analysis/global-item-name.ts";
import {
  explainMissingRequests,
  observesState,
  requireObservedWrite,
} from "../../history-analysis/observed-writes.ts";
import { findItemsWithoutPositions } from "../../history-analysis/positions.ts";
import { renumberReusedPositions } from "../../history-analysis/reused-positions.ts";
import {
  createVersionResolver,
  findLastAcknowledgedBefore,
  indexAcknowledgedWrites,
} from "../../history-analysis/staleness/acknowledged-writes.ts";
import { indexFreshness } from "../../history-analysis/staleness/freshness-by-value.ts";
import { checkQueries } from "../../history-analysis/staleness/stale-queries.ts";
import { listStaleReads } from "../../history-analysis/staleness/stale-reads.ts";
import { findConflictingReads } from "../../history-analysis/staleness/write-order.ts";
import { indexWrittenItems } from "../../history-analysis/staleness/written-items.ts";
import { omitUnobservedItems, omitUntouchedItems } from "../../history-analysis/untouched-items.ts";
import { searchLinearization } from "./linearizable.ts";

/**
 * Every get must reflect the writes acknowledged before it began. This is weaker than
 * linearizability and also applies to eventually consistent reads.
 */
export const noStaleGets = defineHistoryCheck({
  name: "no-stale-reads",
  label: "no stale reads",
  aspect: "staleness",
  violation: "stale reads",
  statement: "No read misses a write of its key that was acknowledged before the read began.",
  source: "claims R1, R3; developer guide, read consistency",

  check(recorded) {
    const history = renumberReusedPositions(omitUntouchedItems(recorded));
    const { operations, finalState } = history;
    const reads = operations.filter(isCheckedRead);
    if (reads.length === 0) return explainMissingRequests(operations, "read");
    const proven = new Set(listStaleReads(history));
    const classify = createFreshnessClassifier(operations);
    const results = reads.map((read) => {
      const result = classify(read);
      if (result !== "fresh" && proven.has(read.request)) return "stale";
      // A row that expires leaves no delete in the history, so it only seems to be missing.
      const mayHaveExpired = read.result === undefined && finalState?.timeToLive !== undefined;
      return result === "stale" && mayHaveExpired ? "fresh" : result;
    });
    const stale = reads.filter((_, index) => results[index] === "stale");
    const checked = reads.length;
    const reason = describeStaleCount(stale.length, checked);
    const [first] = stale;
    if (first === undefined) {
      const ambiguous = reads.filter((_, index) => results[index] === "unknown");
      const finding = checkAmbiguousReads(history, ambiguous, checked) ?? {
        verdict: "holds",
        checked,
        reason,
      };
      return requireObservedWrite(finding, operations, reads, "read");
    }
    const { request, key, invoked } = first;
    return {
      verdict: "broken",
      checked,
      reason: `${reason}; the first was r${request} of ${key} at ${toMs(invoked)} ms`,
      at: first.completed ?? invoked,
      operations: stale.slice(0, 10).map((read) => read.request),
    };
  },
});

/** Extends a check of gets to the queries, scans and read transactions that the outcome counts. */
export const includeQueries = (gets: HistoryCheck): HistoryCheck =>
  defineHistoryCheck({
    ...gets,
    check(history) {
      const finding = gets.check(history);
      if (finding.verdict === "broken") return finding;
      const { facts, stale } = checkQueries(
        renumberReusedPositions(omitUnobservedItems(history)),
        history.indexDefinitions ?? [],
      );
      if (facts.length === 0) return finding;
      const checked = facts.reduce((sum, { total }) => sum + total, finding.checked);
      const reason = describeStaleCount(stale.length, checked);
      const [first] = stale;
      if (first !== undefined) {
        return {
          verdict: "broken",
          checked,
          reason: `${reason}, such as the ${first.source === "transaction" ? "read transaction" : "query or scan"} r${first.request}`,
          at: first.until as SimTime,
          operations: stale.slice(0, 10).map(({ request }) => request),
        };
      }
      if (finding.isIncomplete) return finding;
      const unchecked = facts.reduce((sum, each) => sum + each.unchecked, 0);
      if (unchecked === 0) {
        const { operations } = history;
        const reads = operations.filter(
          (each) => isPaged(each) || each.kind === "get" || each.kind === "transact-get",
        );
        return requireObservedWrite(
          { verdict: "holds", checked, reason },
          operations,
          reads,
          "read",
        );
      }
      return {
        verdict: "unknown",
        checked,
        reason: `${reason}; ${unchecked} could not be checked for missing items`,
      };
    },
  });

export const noStaleReads = includeQueries(noStaleGets);

const isCheckedRead = ({ kind, outcome, phase }: Operation): boolean =>
  kind === "get" && outcome === "ok" && phase === "load";

const describeStaleCount = (stale: number, total: number): string =>
  `${stale} of ${counted(total, "read")} missed a previously acknowledged write`;

/**
 * Checks the reads whose freshness depends on the order of overlapping writes. Returns undefined if
 * all are fresh.
 */
function checkAmbiguousReads(
  history: History,
  ambiguous: readonly Operation[],
  total: number,
): Finding | undefined {
  if (ambiguous.length === 0) return undefined;
  const items = indexWrittenItems(history);
  const allReads = groupBy(history.operations, (each) =>
    each.kind === "get" && each.outcome === "ok" ? getRegionlessItemName(each) : undefined,
  );
  let undecided = 0;
  for (const [key, reads] of groupBy(ambiguous, getRegionlessItemName)) {
    const writes = items.writes.get(key) ?? [];
    // The results of increments and conditions restrict the order further, which takes a search.
    if (writes.some(observesState)) {
      const strong = [...writes, ...reads].map(
        (each): Operation => ({ ...each, promised: "linearizable" }),
      );
      if (searchLinearization(strong).verdict !== "holds") undecided += reads.length;
      continue;
    }
    const states = items.getStates(key);
    const conflicting = findConflictingReads(states, allReads.get(key)!);
    if (conflicting.length > 0) {
      const operations = conflicting.map(({ request }) => request);
      const reason = `in every order of the overlapping writes to ${key}, read r${operations.join(" or r")} missed a previously acknowledged write`;
      return {
        verdict: "broken",
        checked: total,
        reason,
        at: conflicting.at(-1)!.completed!,
        operations,
      };
    }
    const isExplained = (read: Operation): boolean =>
      states.listCurrentByValue(read, read.siblings ?? [read.result]).length > 0;
    undecided += reads.filter((read) => !isExplained(read)).length;
  }
  if (undecided === 0) return undefined;
  const reason = `${describeStaleCount(0, total)}; ${undecided} could not be checked, because no order of the writes was found that produces their values`;
  return { verdict: "unknown", checked: total - undecided, reason, isIncomplete: true };
}

/**
 * Classifies reads by the log positions of an item's writes, or by their values if there are no
 * positions.
 */
function createFreshnessClassifier(
  operations: readonly Operation[],
): ReturnType<typeof indexFreshness> {
  const itemsWithoutPositions = findItemsWithoutPositions(operations);
  const classifyByValue = indexFreshness(itemsWithoutPositions.size === 0 ? [] : operations);
  const acknowledgedWrites = indexAcknowledgedWrites(operations);
  const resolveVersion = createVersionResolver(operations);
  return (read) => {
    if (itemsWithoutPositions.has(read.key)) return classifyByValue(read);
    const last = findLastAcknowledgedBefore(acknowledgedWrites.get(read.key), getStart(read));
    return last !== undefined && last.newest > resolveVersion(read) ? "stale" : "fresh";
  };
}
