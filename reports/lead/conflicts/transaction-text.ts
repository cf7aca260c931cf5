/** The wording of the "transactions" picture. */

import type {
  Dependency,
  ExampleTransaction,
  Statement,
  TransactionExample,
} from "../../../properties/results/example-data.ts";

export const nameTransaction = ({ transactions }: TransactionExample, index: number): string =>
  `${transactions[index]!.form === "separate-requests" ? "C" : "T"}${index + 1}`;

const errorNames: Readonly<Record<string, string>> = {
  "lock-timeout": "lock wait timeout",
  "transaction-canceled": "conflict",
  "transaction-aborted": "already rolled back",
  "time-out": "timeout",
};

export const describeError = (error: string): string =>
  errorNames[error] ?? error.replaceAll("-", " ");

export function describeStatement(statement: Statement, hasResult: boolean): string {
  const { kind, key, value, condition, locks } = statement;
  if (kind === "get")
    return `${locks ? "lock" : "read"} ${key}${hasResult ? ` → ${value ?? "no row"}` : ""}`;
  if (kind === "update") return `add ${value} to ${key}`;
  if (kind !== "put") return `${kind === "delete" ? "delete" : "check"} ${key}`;
  if (condition?.kind === "absent") return `insert ${key} = ${value}`;
  return `write ${key} = ${value}${condition?.kind === "equals" ? ` if still ${condition.value}` : ""}`;
}

export function describeEnd({ form, outcome, error }: ExampleTransaction): string {
  if (outcome === "ok") return "committed";
  if (outcome === "info") return "outcome unknown";
  return `${form === "one-request" ? "canceled" : "aborted"}: ${describeError(error ?? "error")}`;
}

export const dependencyNames: Readonly<Record<Dependency["kind"], string>> = {
  rw: "read-write",
  wr: "write-read",
  ww: "write-write",
  waits: "lock wait",
  overlaps: "conflict",
};

export function describeDependency(example: TransactionExample, dependency: Dependency): string {
  const [from, to] = [dependency.from, dependency.to].map(([transaction, statement]) => ({
    name: nameTransaction(example, transaction),
    hasFailed: example.transactions[transaction]!.outcome === "fail",
    ...example.transactions[transaction]!.statements[statement]!,
  })) as [Endpoint, Endpoint];
  const { key } = from;
  switch (dependency.kind) {
    case "rw":
      if (to.hasFailed) return `${from.name} read ${key}, which ${to.name} tried to overwrite`;
      // A snapshot can also miss a write that was sent before the read.
      return (from.answered ?? Number.POSITIVE_INFINITY) <= to.sent
        ? `${from.name} read ${key} before ${to.name} overwrote it`
        : `${from.name} read ${key} without seeing ${to.name}'s write`;
    case "wr":
      return `${from.name} wrote the ${key} that ${to.name} read`;
    case "ww":
      return `${from.name} wrote ${key}, and ${to.name} ${to.hasFailed ? "tried to overwrite" : "overwrote"} it`;
    case "overlaps":
      return `${from.name} needed ${key} while ${to.name} was writing it`;
    case "waits":
      return example.pattern === "gap deadlock"
        ? `${from.name}'s insert waits for ${to.name}'s gap lock`
        : `${from.name} waits for ${key}, which ${to.name} ${to.kind !== "get" ? "wrote" : to.locks ? "locked" : "read"}`;
  }
}

interface Endpoint extends Statement {
  readonly name: string;
  readonly hasFailed: boolean;
}

/** Returns a short name for the example, and a sentence that explains it. */
export function explainExample(example: TransactionExample): readonly [string, string] {
  const { pattern, isAnomaly, transactions, dependencies } = example;
  if (isAnomaly) return explainAnomaly(example);
  const failedIndex = transactions.findIndex(({ outcome }) => outcome === "fail");
  const victim = nameTransaction(example, Math.max(0, failedIndex));
  const waiterIndex = dependencies[0]?.from[0] ?? 0;
  const waiter = nameTransaction(example, waiterIndex);
  const isOtherOpen = transactions.some(
    ({ ended = 0 }) => ended > (transactions[failedIndex]?.ended ?? ended),
  );
  switch (pattern) {
    case "gap deadlock":
      return [
        "Deadlock",
        `The rows differ, but each transaction locked the gap into which the other inserts. The database aborted ${victim}.`,
      ];
    case "deadlock":
      return ["Deadlock", `Each transaction waited for the other. The database aborted ${victim}.`];
    case "write conflict":
      return ["Conflict", `The database canceled ${victim} instead of making it wait.`];
    case "lock wait timeout":
      return [
        "Lock wait timeout",
        transactions[waiterIndex]!.outcome === "info"
          ? `${waiter} stopped waiting, and its outcome is unknown.`
          : `${waiter} stopped waiting, and none of its writes took effect.`,
      ];
    case "lock wait":
      return ["Lock wait", `${waiter} waited until the other transaction ended. Both committed.`];
    case "no conflict":
      return [
        "No conflict",
        "The transactions overlapped but used different rows. Both committed.",
      ];
    default:
      return [
        `No ${pattern}`,
        transactions[failedIndex]!.form === "separate-requests"
          ? `The item no longer had the value that ${victim} had read, so the condition rejected its write.`
          : `Committing both would have closed this cycle. The database aborted ${victim}${isOtherOpen ? " while the other transaction was still open" : ""}.`,
      ];
  }
}

function explainAnomaly(example: TransactionExample): readonly [string, string] {
  const { pattern, formalName, transactions, dependencies } = example;
  const name = `${pattern[0]!.toUpperCase()}${pattern.slice(1)}${formalName && pattern !== "lost update" ? ` (${formalName})` : ""}`;
  if (pattern === "lock wait timeout") {
    const waiter = nameTransaction(example, dependencies[0]!.from[0]);
    return ["Partial commit", `One of ${waiter}'s writes timed out, but the rest was committed.`];
  }
  if (pattern === "lost update" && transactions.every(({ form }) => form === "separate-requests")) {
    const [read, write] = transactions[0]!.statements;
    return [
      name,
      `Two increments were acknowledged, but both changed ${read!.value ?? 0} to ${write!.value}.`,
    ];
  }
  const explanations: Partial<Record<typeof pattern, string>> = {
    "write skew": "Each transaction missed the other's write, so neither can have run first.",
    "lost update": "One write replaced another that its transaction had never seen.",
    "read skew": "One transaction saw only a part of the other's writes.",
  };
  return [
    name,
    explanations[pattern] ??
      "Each transaction must precede the next, so no serial order gives these results.",
  ];
}
