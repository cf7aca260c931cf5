import type { Verdict } from "../../results/verdict.ts";
import {
  type Anomaly,
  type AnomalyName,
  type TransactionModel,
  type TransactionReport,
  transactionModels,
} from "./transaction-history.ts";

const maxPerType = 10;

/**
 * Collects the first few anomalies of each type. Isolation models are ranked from weakest to
 * strongest. An anomaly's `rulesOut` is the weakest model that it violates, so it also violates
 * every stronger model.
 */
export class Anomalies {
  readonly found: Anomaly[] = [];
  private readonly counts = new Map<AnomalyName, number>();

  /**
   * True if another anomaly of this type would be dropped. Check this before building an expensive
   * proof.
   */
  isFull(name: AnomalyName): boolean {
    return (this.counts.get(name) ?? 0) >= maxPerType;
  }

  add(anomaly: Anomaly): void {
    // Drop an anomaly over the limit, unless it rules out a weaker model than any so far and
    // therefore changes a verdict.
    if (this.isFull(anomaly.name) && getModelRank(anomaly) >= this.ruledOutFrom()) return;
    const duplicateIndex = this.found.findIndex(
      ({ name, proof }) => name === anomaly.name && proof === anomaly.proof,
    );
    if (duplicateIndex >= 0) {
      // The same proof may apply to two models. Keep the anomaly that rules out the weaker model.
      if (getModelRank(anomaly) < getModelRank(this.found[duplicateIndex]!))
        this.found[duplicateIndex] = anomaly;
      return;
    }
    this.counts.set(anomaly.name, (this.counts.get(anomaly.name) ?? 0) + 1);
    this.found.push(anomaly);
  }

  /** Returns the rank of the weakest model that is ruled out, or `Infinity` if none is. */
  ruledOutFrom(): number {
    return Math.min(...this.found.map(getModelRank));
  }

  addDirect(
    name: AnomalyName,
    rulesOut: TransactionModel | undefined,
    transactions: readonly number[],
    proof: string,
  ): void {
    this.add({ name, called: undefined, rulesOut, transactions, cycle: [], proof });
  }
}

const getModelRank = ({ rulesOut }: Anomaly): number =>
  rulesOut === undefined ? Number.POSITIVE_INFINITY : transactionModels.indexOf(rulesOut);

/**
 * Builds the report. Models that an anomaly rules out are broken, those in `undecided` are unknown,
 * and all others hold.
 */
export function createTransactionReport(
  anomalies: Anomalies,
  undecided: ReadonlySet<TransactionModel>,
): TransactionReport {
  const weakest = anomalies.ruledOutFrom();
  const decideVerdict = (model: TransactionModel, rank: number): Verdict => {
    if (rank >= weakest) return "broken";
    return undecided.has(model) ? "unknown" : "holds";
  };
  const verdicts = transactionModels.map(decideVerdict);
  const models = Object.fromEntries(
    transactionModels.map((model, rank) => [model, verdicts[rank]!]),
  ) as Record<TransactionModel, Verdict>;
  return {
    anomalies: anomalies.found,
    models,
    strongest: transactionModels[verdicts.lastIndexOf("holds")],
  };
}
