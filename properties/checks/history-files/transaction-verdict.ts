import type { Verdict } from "../../results/verdict.ts";
import type { TransactionModel, TransactionReport } from "../transactions/transaction-history.ts";

/** The isolation levels that a verdict reports, from weakest to strongest. */
export const reportedIsolationLevels = [
  "read-committed",
  "read-atomic",
  "causal",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
] as const satisfies readonly TransactionModel[];

export type ReportedIsolationLevel = (typeof reportedIsolationLevels)[number];

export interface TransactionVerdict {
  readonly verdict: Verdict;
  readonly sentence: string;
  /** The number of transactions. */
  readonly operations: number;
  readonly level: ReportedIsolationLevel;
  readonly levels: Readonly<Partial<Record<ReportedIsolationLevel, Verdict>>>;
  readonly anomalies: readonly NamedAnomaly[];
}

interface NamedAnomaly {
  readonly name: string;
  /** The anomaly's common name, such as "write skew", if it has one. */
  readonly called: string | undefined;
  /** The weakest level that forbids the anomaly, if any does. */
  readonly rulesOut: string | undefined;
  readonly proof: string;
}

/** Facts about a history file other than the values read and written. */
export interface HistoryFacts {
  readonly outcomes: readonly ("ok" | "fail" | "info")[];
  /**
   * True if the file has start and end times. Without them, strict serializability cannot be
   * distinguished from serializability and is not reported.
   */
  readonly hasTimes: boolean;
  /** True if a committed transaction read anything. Defaults to true. */
  readonly hasReads?: boolean;
}

/**
 * Converts a checker's report to a verdict.
 *
 * @param requested the level that must hold; defaults to the strongest level that can be checked
 */
export function toTransactionVerdict(
  report: TransactionReport,
  { outcomes, hasTimes, hasReads = true }: HistoryFacts,
  requested: ReportedIsolationLevel | undefined,
): TransactionVerdict {
  const checkable = reportedIsolationLevels.filter(
    (level) => hasTimes || level !== "strict-serializable",
  );
  const level = requested ?? checkable.at(-1)!;
  if (!outcomes.includes("ok")) return createUnknownVerdict(outcomes.length, level, checkable);
  const inconclusiveReason = findInconclusiveReason(report, hasReads);
  const getVerdict = (each: ReportedIsolationLevel): Verdict =>
    report.models[each] === "holds" &&
    (inconclusiveReason !== undefined || !checkable.includes(each))
      ? "unknown"
      : report.models[each];
  const verdict = getVerdict(level);
  const reason = checkable.includes(level)
    ? inconclusiveReason
    : "the file has no transaction start times";
  const anomalies = report.anomalies.map(({ name, called: commonName, rulesOut, proof }) => {
    return { name, called: commonName, rulesOut, proof };
  });
  const strongest = checkable.findLast((each) => getVerdict(each) === "holds");
  const nextStronger = checkable[strongest === undefined ? 0 : checkable.indexOf(strongest) + 1];
  const isNextUnknown = nextStronger !== undefined && getVerdict(nextStronger) === "unknown";
  return {
    verdict,
    sentence:
      verdict === "unknown" && reason !== undefined
        ? `${formatLevel(level)} cannot be checked: ${reason}`
        : describeVerdict(verdict, level, strongest, isNextUnknown),
    operations: outcomes.length,
    level,
    levels: Object.fromEntries(checkable.map((each) => [each, getVerdict(each)])),
    anomalies,
  };
}

/**
 * Returns the reason, if any, why finding no anomaly proves nothing. An anomaly that rules out no
 * level indicates ignored operations.
 */
function findInconclusiveReason(
  { anomalies }: TransactionReport,
  hasReads: boolean,
): string | undefined {
  if (!hasReads) return "no committed transaction read anything";
  const ignored = anomalies.find(({ rulesOut }) => rulesOut === undefined);
  return ignored && `some operations had to be ignored (${ignored.name})`;
}

const createUnknownVerdict = (
  operations: number,
  level: ReportedIsolationLevel,
  checkable: readonly ReportedIsolationLevel[],
): TransactionVerdict => ({
  verdict: "unknown",
  sentence:
    operations === 0
      ? "the history has no transactions"
      : "the history has no completed transactions",
  operations,
  level,
  levels: Object.fromEntries(checkable.map((each) => [each, "unknown"])),
  anomalies: [],
});

function describeVerdict(
  verdict: Verdict,
  level: ReportedIsolationLevel,
  strongest: ReportedIsolationLevel | undefined,
  isNextUnknown: boolean,
): string {
  const [none, bound] = isNextUnknown
    ? ["no level is known to hold", "at least"]
    : ["no level holds", "at most"];
  const strongestText = strongest === undefined ? none : `${formatLevel(strongest)} ${bound}`;
  if (verdict === "broken") return `not ${formatLevel(level)}: ${strongestText}`;
  if (verdict === "unknown")
    return `could not determine whether the history is ${formatLevel(level)}: ${strongestText}`;
  return strongest === level
    ? formatLevel(level)
    : `${formatLevel(level)}, and even ${formatLevel(strongest!)}`;
}

const formatLevel = (level: ReportedIsolationLevel): string => level.replaceAll("-", " ");
