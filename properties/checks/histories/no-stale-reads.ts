import { getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { type SimTime, toMs } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../property.ts";
import {
  createVersionResolver,
  findLastAcknowledgedBefore,
  indexAcknowledgedWrites,
} from "../staleness/acknowledged-writes.ts";
import { indexFreshness } from "../staleness/freshness-by-value.ts";
import { checkQueries } from "../staleness/stale-queries.ts";
import { listStaleReads } from "../staleness/stale-reads.ts";
import { findItemsWithoutPositions } from "./positions.ts";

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

  check(history) {
    const { operations, finalState } = history;
    const reads = operations.filter(isCheckedRead);
    if (reads.length === 0) return { verdict: "unknown", checked: 0, reason: "no read succeeded" };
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
    const undecided = results.filter((freshness) => freshness === "unknown").length;
    const checked = reads.length - undecided;
    const reason = `${stale.length} of ${counted(reads.length, "read")} missed a previously acknowledged write`;
    const [first] = stale;
    if (first === undefined) {
      if (undecided === 0) return { verdict: "holds", checked, reason };
      const explanation = `${undecided} could not be checked, because the responses do not identify a write`;
      return { verdict: "unknown", checked, reason: `${reason}; ${explanation}` };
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
      const { facts, stale } = checkQueries(history, history.indexDefinitions ?? []);
      if (facts.length === 0) return finding;
      const checked = facts.reduce((sum, { total }) => sum + total, finding.checked);
      const reason = `${stale.length} of ${counted(checked, "read")} missed a previously acknowledged write`;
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
      if (finding.verdict === "unknown" && history.operations.some(isCheckedRead)) return finding;
      const unchecked = facts.reduce((sum, each) => sum + each.unchecked, 0);
      if (unchecked === 0) return { verdict: "holds", checked, reason };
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

/** Finds the reads whose freshness depends on an order of writes that the responses do not give. */
export function findUndecidedReads(operations: readonly Operation[]): ReadonlySet<Operation> {
  const classify = createFreshnessClassifier(operations);
  return new Set(operations.filter((each) => isCheckedRead(each) && classify(each) === "unknown"));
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
