import type { RemainingBudget } from "../linearizability/budget.ts";
import { type Anomalies, createTransactionReport } from "./anomalies.ts";
import { createTransactionNamer } from "./explanations.ts";
import { addCycles } from "./graph/cycles.ts";
import { Dependencies, excludeAdjacentRw } from "./graph/dependency-graph.ts";
import type { ObservedVersions } from "./observed-versions.ts";
import { addProcessOrder, addRealtimeOrder } from "./order-edges.ts";
import { decideSnapshotOrder } from "./snapshot-order.ts";
import {
  type TransactionModel,
  type TransactionReport,
  transactionModels,
} from "./transaction-history.ts";
import { addVersionOrder } from "./version-edges.ts";
import { addVisibilityAnomalies } from "./visibility.ts";

export interface TransactionOptions {
  /**
   * If true, every model requires session order, as in Biswas and Enea. Otherwise only the two
   * strongest do, as in Adya and Elle. Defaults to false.
   */
  readonly sessions?: boolean;
  /**
   * The number of edges that the searches for short cycles and causal violations may visit. The
   * default takes a few seconds.
   */
  readonly steps?: number;
}

const defaultSteps = 100_000_000;
/** The memory budget in 32-bit words, which is 80 MB. */
const defaultWords = 20_000_000;

/**
 * Adds the anomalies that follow from the version order to those already found, and builds the
 * report.
 */
export function checkVersionOrder(
  observed: ObservedVersions,
  anomalies: Anomalies,
  { sessions = false, steps = defaultSteps }: TransactionOptions,
): TransactionReport {
  const { transactions, keys } = observed;
  const graph = new Dependencies(transactions.length);
  addVersionOrder(graph, observed);
  addProcessOrder(graph, transactions);
  addRealtimeOrder(graph, transactions);
  const allowance: RemainingBudget = { steps, words: defaultWords };
  const search = {
    transactions,
    keys,
    nameOf: createTransactionNamer(transactions),
    sessions,
    allowance,
  };
  const cyclicComponents = addCycles(graph.digraph(), search, anomalies);
  addVisibilityAnomalies(observed, cyclicComponents, search, anomalies);
  const undecided = new Set<TransactionModel>(allowance.steps > 0 ? [] : ["causal"]);
  checkSnapshotIsolation(observed, sessions, allowance, anomalies, undecided);
  return createTransactionReport(anomalies, undecided);
}

/** Checks whether a history that is not serializable also violates snapshot isolation. */
function checkSnapshotIsolation(
  observed: ObservedVersions,
  sessions: boolean,
  allowance: RemainingBudget,
  anomalies: Anomalies,
  undecided: Set<TransactionModel>,
): void {
  const groups = observed.keys
    .map(({ late: unorderedWriters }) => unorderedWriters)
    .filter(({ length }) => length > 1);
  if (transactionModels[anomalies.ruledOutFrom()] !== "serializable" || groups.length === 0) return;
  const graph = new Dependencies(observed.transactions.length);
  addVersionOrder(graph, observed);
  if (sessions) addProcessOrder(graph, observed.transactions);
  const verdict = decideSnapshotOrder(excludeAdjacentRw(graph.digraph()), groups, allowance);
  if (verdict === "unknown") undecided.add("snapshot-isolation");
  if (verdict !== "broken") return;
  const proof =
    "Some transactions wrote the same item in an order that no read observed. Every possible order puts one of them before its own snapshot.";
  anomalies.addDirect("no-snapshot-order", "snapshot-isolation", [], proof);
}
