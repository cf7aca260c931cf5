/** Examples of isolation anomalies: the checker's dependency cycles, and lost increments. */

import { precedes } from "../../sim/client/event-order.ts";
import type { History, Operation } from "../../sim/client/history.ts";
import { findDependencyCycles } from "../checks/histories/transactions-serializable.ts";
import type { CycleStep } from "../checks/transactions/transaction-history.ts";
import type {
  Dependency,
  ExampleTransaction,
  TransactionExample,
  TransactionPattern,
} from "../results/example-data.ts";
import { isWriteStatement, toExampleTransaction, toStatement } from "./example-transaction.ts";
import type { StatementLog } from "./statement-recorder.ts";

/** Returns the cycles that the serializability check finds, shortest first. */
export function listCycleExamples(history: History, log: StatementLog): TransactionExample[] {
  if (!history.operations.some(({ parts }) => parts !== undefined)) return [];
  const cycles = findDependencyCycles(history);
  const cycleRequests = new Set(cycles.flatMap(({ requests }) => requests));
  const byRequest = new Map<number, Operation>();
  for (const operation of cycles.length === 0 ? [] : history.operations) {
    // With an idempotency token, the checker takes all attempts as one transaction.
    const id =
      operation.token === undefined ? operation.request : (operation.retryOf ?? operation.request);
    for (const request of [id, operation.request]) {
      if (cycleRequests.has(request) && byRequest.get(request)?.outcome !== "ok")
        byRequest.set(request, operation);
    }
  }
  const examples = cycles.flatMap(({ anomaly, requests }): TransactionExample[] => {
    const operations = requests.map((request) => byRequest.get(request)!);
    // Start the cycle with the transaction that began first, so that it becomes T1.
    const start = operations.indexOf(
      operations.reduce((first, each) => (each.invoked < first.invoked ? each : first)),
    );
    const rotate = <T>(list: readonly T[]): T[] => [...list.slice(start), ...list.slice(0, start)];
    const transactions = rotate(operations).map((each) => toExampleTransaction(each, log));
    const dependencies = rotate(anomaly.cycle).flatMap(
      (step, index) => locateStep(step, index, transactions) ?? [],
    );
    if (dependencies.length < transactions.length) return [];
    const pattern = (anomaly.called ?? "dependency cycle") as TransactionPattern;
    return [{ pattern, isAnomaly: true, formalName: anomaly.name, transactions, dependencies }];
  });
  const countStatements = ({ transactions }: TransactionExample): number =>
    transactions.flatMap(({ statements }) => statements).length;
  return examples.sort(
    (one, other) =>
      one.transactions.length - other.transactions.length ||
      countStatements(one) - countStatements(other),
  );
}

/**
 * Finds the two statements behind a step of a cycle. In "rw", a read missed a write. In "wr", a
 * read saw a write. In "ww", one write overwrote another.
 */
function locateStep(
  { kind, key }: CycleStep,
  from: number,
  transactions: readonly ExampleTransaction[],
): Dependency | undefined {
  if (kind === "process" || kind === "realtime") return undefined;
  const to = (from + 1) % transactions.length;
  const listStatements = (transaction: number, isWrite: boolean): number[] =>
    transactions[transaction]!.statements.flatMap((each, index) =>
      each.key === key && each.error === undefined && isWriteStatement(each) === isWrite
        ? index
        : [],
    );
  const source = kind === "rw" ? listStatements(from, false)[0] : listStatements(from, true).at(-1);
  const written = transactions[from]!.statements[source ?? -1];
  const reads = listStatements(to, false);
  const target =
    kind === "wr"
      ? (reads.find((index) => transactions[to]!.statements[index]!.value === written?.value) ??
        reads.at(-1))
      : listStatements(to, true).at(-1);
  if (source === undefined || target === undefined) return undefined;
  return { kind, from: [from, source], to: [to, target] };
}

interface Increment {
  readonly read: Operation;
  readonly write: Operation;
}

/**
 * Finds two clients that read the same number and then each put that number plus one, outside any
 * transaction. Returns one pair in which both puts succeeded and one in which a condition rejected
 * a put, as far as they exist.
 */
export function listIncrementExamples({ operations }: History): TransactionExample[] {
  const lastReads = new Map<number, Operation>();
  const lastIncrements = new Map<string, Increment>();
  const examplesByAnomaly = new Map<boolean, TransactionExample>();
  for (const write of operations) {
    const { kind, client, outcome } = write;
    if (kind === "get" && outcome === "ok") lastReads.set(client, write);
    const read = kind === "put" ? lastReads.get(client) : undefined;
    if (read === undefined || !isIncrement(read, write)) continue;
    const previous = lastIncrements.get(write.key);
    lastIncrements.set(write.key, { read, write });
    if (previous === undefined || !isRace(previous, { read, write })) continue;
    const example = toIncrementExample([previous, { read, write }]);
    // Replace an example in which the counter did not exist yet, because it is harder to follow.
    const earlier = examplesByAnomaly.get(example.isAnomaly);
    if (earlier?.transactions[0]?.statements[0]?.value === undefined)
      examplesByAnomaly.set(example.isAnomaly, example);
  }
  return [...examplesByAnomaly.values()];
}

const isIncrement = (read: Operation, write: Operation): boolean =>
  read.key === write.key &&
  read.completed === write.invoked &&
  read.siblings === undefined &&
  write.argument === Number(read.result ?? 0) + 1 &&
  (write.outcome === "ok" || write.error === "condition-failed");

const isRace = (one: Increment, other: Increment): boolean =>
  one.read.client !== other.read.client &&
  one.read.result === other.read.result &&
  !precedes(one.write, other.read) &&
  (one.write.outcome === "ok" || other.write.outcome === "ok");

function toIncrementExample(increments: readonly Increment[]): TransactionExample {
  const transactions = increments
    .toSorted((one, other) => one.read.invoked - other.read.invoked)
    .map(
      ({ read, write }): ExampleTransaction => ({
        request: write.request,
        client: write.process,
        form: "separate-requests",
        statements: [toStatement(read), toStatement(write)],
        ended: write.completed,
        outcome: write.outcome,
        error: write.error,
      }),
    );
  return {
    pattern: "lost update",
    isAnomaly: transactions.every(({ outcome }) => outcome === "ok"),
    transactions,
    dependencies: [
      { kind: "rw", from: [0, 0], to: [1, 1] },
      { kind: "rw", from: [1, 0], to: [0, 1] },
    ],
  };
}
