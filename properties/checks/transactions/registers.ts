/**
 * Checks the isolation of transactions that read and write registers, using only the values. The
 * values written to each item must be distinct.
 */

import type { RemainingBudget } from "../linearizability/budget.ts";
import { Anomalies, createTransactionReport } from "./anomalies.ts";
import { addCommitCycles } from "./commit-order.ts";
import { createTransactionNamer } from "./explanations.ts";
import { addCycles } from "./graph/cycles.ts";
import { buildRegisterIndex, type RegisterIndex } from "./register-index.ts";
import { addLostUpdates, inferDependencies, listVersionsRead } from "./register-inference.ts";
import type { RegisterOptions } from "./register-reads.ts";
import { findOrder } from "./serial-order.ts";
import {
  type RegisterHistory,
  type TransactionModel,
  type TransactionReport,
  transactionModels,
} from "./transaction-history.ts";

export interface RegisterCheckOptions extends RegisterOptions {
  /**
   * The time budget of each search for an order, in steps. The verdict is unknown if it runs out.
   */
  readonly steps?: number;
  /** The memory budget of each search, in 32-bit words. */
  readonly words?: number;
  /**
   * The model to decide. The others get a minimal budget and may be unknown. Defaults to all
   * models.
   */
  readonly level?: TransactionModel | undefined;
}

/** A few seconds of CPU time and 160 MB. */
const defaultSteps = 200_000_000;
const defaultWords = 40_000_000;
/** Enough to decide every model of a small history. */
const minimalSteps = 100_000;

/** The models that need a search, strongest first. */
const searchedModels = ["strict-serializable", "serializable", "snapshot-isolation"] as const;
type SearchedModel = (typeof searchedModels)[number];

/**
 * Read committed, read atomic and causal consistency are decided in near-linear time, and the
 * stronger models as far as the budget allows. Every model requires session order (Biswas and Enea,
 * OOPSLA 2019), so serializable and strong session serializable are equivalent.
 */
export function checkRegisters(
  history: RegisterHistory,
  { steps = defaultSteps, words = defaultWords, level, ...options }: RegisterCheckOptions = {},
): TransactionReport {
  const anomalies = new Anomalies();
  const index = buildRegisterIndex(history, options, anomalies);
  const undecided = new Set<TransactionModel>(addCommitCycles(index, anomalies));
  addInferredAnomalies(index, { steps, words }, anomalies);
  for (const model of transactionModels.slice(transactionModels.indexOf("snapshot-isolation")))
    undecided.add(model);
  const search = (models: readonly SearchedModel[], limit: number): void =>
    searchOrders(index, models, { steps: limit, words }, anomalies, undecided);
  const others = searchedModels.filter((model) => model !== level);
  search(
    searchedModels.filter((model) => model === level),
    steps,
  );
  // If the requested model is still undecided, give the other searches the full budget, because one
  // of them may settle it.
  const isDecided =
    level !== undefined &&
    createTransactionReport(anomalies, undecided).models[level] !== "unknown";
  search(others, isDecided ? Math.min(steps, minimalSteps) : steps);
  return createTransactionReport(
    anomalies,
    index.reads.isAmbiguous ? new Set(transactionModels) : undecided,
  );
}

function addInferredAnomalies(
  index: RegisterIndex,
  allowance: RemainingBudget,
  anomalies: Anomalies,
): void {
  const { transactions } = index;
  const versions = listVersionsRead(index);
  addLostUpdates(index, versions, anomalies);
  const keys = index.keys.map((key) => ({ key, values: [] }));
  const cycleSearch = {
    transactions,
    keys,
    nameOf: createTransactionNamer(transactions),
    sessions: true,
    allowance,
  };
  addCycles(inferDependencies(index, versions).digraph(), cycleSearch, anomalies);
}

/**
 * Searches for orders from the strongest model down, because an order that satisfies a model
 * satisfies all weaker ones.
 */
function searchOrders(
  index: RegisterIndex,
  models: readonly SearchedModel[],
  budget: RemainingBudget,
  anomalies: Anomalies,
  undecided: Set<TransactionModel>,
): void {
  for (const model of models) {
    const rank = transactionModels.indexOf(model);
    if (anomalies.ruledOutFrom() <= rank || !undecided.has(model)) continue;
    const result = findOrder(index, model, { ...budget }, anomalies);
    if (result === "unknown" || result === "none") continue;
    for (const implied of transactionModels.slice(0, rank + 1)) undecided.delete(implied);
    if (model === "serializable") undecided.delete("strong-session-serializable");
  }
}
