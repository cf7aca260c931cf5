import type { History } from "../../sim/client/history.ts";
import type { TransactionExample, TransactionPattern } from "../results/example-data.ts";
import { listCycleExamples, listIncrementExamples } from "./anomaly-examples.ts";
import { listConflictExamples } from "./conflict-examples.ts";
import type { StatementLog } from "./statement-recorder.ts";

/** The order of the examples that are not anomalies. */
const preference: readonly TransactionPattern[] = [
  "write skew",
  "lost update",
  "gap deadlock",
  "deadlock",
  "write conflict",
  "lock wait timeout",
  "lock wait",
  "no conflict",
];

/** Returns one example of each pattern in the history, anomalies first. */
export function listTransactionExamples(history: History, log: StatementLog): TransactionExample[] {
  const all = [
    ...listCycleExamples(history, log),
    ...listIncrementExamples(history),
    ...listConflictExamples(history, log),
  ];
  const rank = ({ isAnomaly, pattern }: TransactionExample): number =>
    isAnomaly ? -1 : preference.indexOf(pattern);
  return all
    .filter(
      (example) =>
        example ===
        all.find(
          (each) => each.pattern === example.pattern && each.isAnomaly === example.isAnomaly,
        ),
    )
    .sort((one, other) => rank(one) - rank(other));
}
