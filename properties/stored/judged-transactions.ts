import type { Verdict } from "../property.ts";
import type { TransactionModel, TransactionReport } from "../transactions/transaction-history.ts";

/** The levels that a verdict names, from weak to strong. */
export const levels = [
  "read-committed",
  "read-atomic",
  "causal",
  "snapshot-isolation",
  "serializable",
  "strict-serializable",
] as const satisfies readonly TransactionModel[];

export type Level = (typeof levels)[number];

/** What became of a history of transactions. */
export interface TransactionVerdict {
  /** Whether the level asked for holds. */
  readonly verdict: Verdict;
  readonly sentence: string;
  /** How many transactions there are. */
  readonly operations: number;
  readonly level: Level;
  readonly levels: Readonly<Partial<Record<Level, Verdict>>>;
  readonly anomalies: readonly NamedAnomaly[];
}

export interface NamedAnomaly {
  readonly name: string;
  readonly called: string | undefined;
  readonly rulesOut: string | undefined;
  readonly proof: string;
}

/** What a file says besides what was read and written. */
export interface Told {
  /** How each transaction of the file ended. */
  readonly outcomes: readonly ("ok" | "fail" | "info")[];
  /**
   * Whether it says when they began and ended; if not, strict serializability cannot be told from
   * serializability, and is not named.
   */
  readonly hasTimes: boolean;
  /** Whether a committed transaction read anything. Default true. */
  readonly hasReads?: boolean;
}

/** @param asked the level that must hold; by default the strongest that can be told */
export function judgedTransactions(
  report: TransactionReport,
  { outcomes, hasTimes, hasReads = true }: Told,
  asked: Level | undefined,
): TransactionVerdict {
  const told = levels.filter((level) => hasTimes || level !== "strict-serializable");
  const level = asked ?? told.at(-1)!;
  if (!outcomes.includes("ok")) return nothingDone(outcomes.length, level, told);
  const gap = findGap(report, hasReads);
  const decide = (each: Level): Verdict =>
    report.models[each] === "holds" && (gap !== undefined || !told.includes(each))
      ? "unknown"
      : report.models[each];
  const verdict = decide(level);
  const reason = told.includes(level) ? gap : "the file does not say when transactions began";
  const anomalies = report.anomalies.map(({ name, called, rulesOut, proof }) => {
    return { name, called, rulesOut, proof };
  });
  const strongest = told.findLast((each) => decide(each) === "holds");
  const next = told[strongest === undefined ? 0 : told.indexOf(strongest) + 1];
  const isNextOpen = next !== undefined && decide(next) === "unknown";
  return {
    verdict,
    sentence:
      verdict === "unknown" && reason !== undefined
        ? `${worded(level)} cannot be checked: ${reason}`
        : sentenceOf(verdict, level, strongest, isNextOpen),
    operations: outcomes.length,
    level,
    levels: Object.fromEntries(told.map((each) => [each, decide(each)])),
    anomalies,
  };
}

/** Why finding no anomaly proves nothing. An anomaly that rules out no level marks ignored operations. */
function findGap({ anomalies }: TransactionReport, hasReads: boolean): string | undefined {
  if (!hasReads) return "no committed transaction read anything";
  const ignored = anomalies.find(({ rulesOut }) => rulesOut === undefined);
  return ignored && `some operations had to be ignored (${ignored.name})`;
}

const nothingDone = (
  operations: number,
  level: Level,
  told: readonly Level[],
): TransactionVerdict => ({
  verdict: "unknown",
  sentence: operations === 0 ? "it has no transactions" : "no transaction in it was completed",
  operations,
  level,
  levels: Object.fromEntries(told.map((each) => [each, "unknown"])),
  anomalies: [],
});

function sentenceOf(
  verdict: Verdict,
  level: Level,
  strongest: Level | undefined,
  isNextOpen: boolean,
): string {
  const [none, bound] = isNextOpen
    ? ["no level is known to hold", "at least"]
    : ["no level holds", "at most"];
  const most = strongest === undefined ? none : `${worded(strongest)} ${bound}`;
  if (verdict === "broken") return `not ${worded(level)}: ${most}`;
  if (verdict === "unknown") return `whether it is ${worded(level)} is undecided: ${most}`;
  return strongest === level ? worded(level) : `${worded(level)}, and even ${worded(strongest!)}`;
}

const worded = (level: Level): string => level.replaceAll("-", " ");
