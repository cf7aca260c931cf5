import { getEnd, getStart, toTime } from "../../../sim/client/event-order.ts";
import {
  type History,
  isPaged,
  isStrong,
  isWrite,
  type Operation,
  type PartOperation,
} from "../../../sim/client/history.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
} from "../../contracts/property.ts";
import { findMisplacedIncrement } from "../../history-analysis/increment-order.ts";
import { listLostTransactionUpdates } from "../../history-analysis/lost-updates.ts";
import { mergeTokenAttempts } from "../../history-analysis/single-item-operations.ts";
import { checkKnownVersions } from "../transactions/known-versions.ts";
import { checkRegisters } from "../transactions/registers.ts";
import {
  type Anomaly,
  type RegisterOperation,
  type Transaction,
  type TransactionReport,
  transactionModels,
} from "../transactions/transaction-history.ts";
import { requireStrongObservation } from "./linearizable.ts";

type RegisterTransaction = Transaction<RegisterOperation>;
type Cited = Pick<Operation, "request" | "completed">;
type ItemAccess = Pick<Operation, "kind" | "key" | "argument" | "result" | "version">;

const commonNames: Readonly<Record<string, string>> = {
  G0: "dirty write",
  G1a: "read of an aborted write",
  G1b: "read of an uncommitted write",
  "lost-update": "lost update",
  "fractured-read": "fractured read",
};

/**
 * Checks transactions together with single-item requests, each of which counts as its own
 * transaction. Real-time order is not required, because the protocol does not guarantee it.
 *
 * A write's log position is its version. If the response lacks the position (there was no response,
 * or another coordinator finished), the write is identified by its value, provided that is unique.
 * If a response has no positions at all, only values are used. If a value was then written to an
 * item twice, the verdict is unknown, unless two transactions replaced the same version.
 *
 * Eventually consistent reads, queries and scans are ignored. So are reads that find no item under
 * a key that is deleted in the history, because they have no version.
 */
export const transactionsSerializable = defineHistoryCheck({
  name: "transactions-serializable",
  label: "serializable",
  aspect: "consistency",
  violation: "not serializable",
  statement:
    "Transactions and single-item requests behave as if they ran one at a time, in some order.",
  source: "ATC '23, §3.1, §3.2 (serializable with every single operation); claim T1",

  check(history) {
    const transactions = buildTransactions(history);
    const checked = transactions.filter(({ operations }) => operations.length > 1).length;
    if (checked === 0) return createUnknownFinding("the history has no multi-item transactions");
    const { models, anomalies, hasPositions } = checkTransactions(history, transactions);
    const verdict = models.serializable;
    const reportLostUpdate = (earlier: Cited, later: Cited, proof: string): Finding => ({
      verdict: "broken",
      checked,
      reason: `lost-update: ${proof}.`,
      anomaly: { name: "lost-update", commonName: "lost update" },
      at: later.completed!,
      operations: [earlier.request, later.request],
    });
    if (!hasPositions && verdict === "unknown") {
      const [lost] = listLostTransactionUpdates(history.operations);
      if (lost) {
        const { key, first, second } = lost;
        const proof = `r${first.request} and r${second.request} read the same version of ${key}, and both replaced it`;
        return reportLostUpdate(first, second, proof);
      }
      const reason =
        "neither the responses nor the values determine the order of each item's writes";
      return { verdict, checked, reason };
    }
    const misplaced = hasPositions && verdict !== "broken" && findMisplacedIncrement(history);
    if (misplaced) {
      const { write, previous } = misplaced;
      const proof = `r${write.request} added ${write.amount} to ${write.key} and got ${write.value}, but r${previous.request} had left it at ${previous.value}`;
      return reportLostUpdate(previous, write, proof);
    }
    const worst = anomalies.find(violatesSerializability);
    if (verdict !== "broken" || worst === undefined) {
      const reason = `checked ${counted(checked, "transaction")} and ${counted(transactions.length - checked, "single-item request")}`;
      return requireStrongObservation(
        { verdict: verdict === "broken" ? "unknown" : verdict, checked, reason },
        history.operations,
      );
    }
    const commonName = worst.called ?? commonNames[worst.name];
    const first = transactions[worst.transactions[0] ?? 0];
    return {
      verdict,
      checked,
      reason: `${worst.name}${worst.called === undefined ? "" : ` (${worst.called})`}: ${worst.proof}`,
      anomaly: { name: worst.name, ...(commonName !== undefined && { commonName }) },
      ...(first === undefined || !Number.isFinite(first.completed)
        ? {}
        : { at: toTime(first.completed) }),
      operations: listRequests(worst, transactions),
    };
  },
});

/** Returns the cycles that violate serializability, with the request ID of each transaction. */
export function findDependencyCycles(
  history: History,
): readonly { readonly anomaly: Anomaly; readonly requests: readonly number[] }[] {
  const transactions = buildTransactions(history);
  return checkTransactions(history, transactions)
    .anomalies.filter((anomaly) => anomaly.cycle.length > 0 && violatesSerializability(anomaly))
    .map((anomaly) => ({ anomaly, requests: listRequests(anomaly, transactions) }))
    .filter(({ requests }) => !requests.some(Number.isNaN));
}

function checkTransactions(history: History, transactions: readonly RegisterTransaction[]) {
  const hasPositions = !mergeTokenAttempts(history.operations).some(hasNoPositions);
  const report = hasPositions ? checkKnownVersions({ transactions }) : checkByValues(transactions);
  return { ...report, hasPositions };
}

/** A cycle that needs real-time or session order violates only a stronger model. */
const violatesSerializability = ({ rulesOut }: Anomaly): boolean =>
  rulesOut !== undefined &&
  transactionModels.indexOf(rulesOut) <= transactionModels.indexOf("serializable");

/** Parses names such as "r7". The initial state can be part of an anomaly, and gives NaN. */
const listRequests = (anomaly: Anomaly, transactions: readonly RegisterTransaction[]): number[] =>
  anomaly.transactions.map((index) => Number(transactions[index]?.name?.slice(1)));

/**
 * The value-based check also enforces each client's session order, which is not required here.
 * After a failure, it is therefore repeated as if each transaction had its own client.
 */
function checkByValues(transactions: readonly RegisterTransaction[]): TransactionReport {
  const report = checkRegisters({ transactions });
  if (report.models.serializable !== "broken") return report;
  return checkRegisters({
    transactions: transactions.map((transaction, process) => ({ ...transaction, process })),
  });
}

const hasNoPositions = ({ outcome, kind, parts, version }: Operation): boolean =>
  outcome === "ok" &&
  !isPaged({ kind }) &&
  (parts ?? [{ version }]).some((part) => part.version === undefined);

function buildTransactions({ operations }: History): readonly RegisterTransaction[] {
  const deleted = findDeletedKeys(operations);
  const requests = mergeTokenAttempts(operations);
  // These keys have an update with an unknown outcome ("info"). Unanswered puts to them are
  // ignored, because the update could have produced the same value as the put.
  const ambiguousKeys = new Set(
    requests
      .filter(({ outcome }) => outcome === "info")
      .flatMap((each) =>
        (each.parts ?? [each]).filter(({ kind }) => kind === "update").map(({ key }) => key),
      ),
  );
  return requests.flatMap((operation) => {
    const { request, process, outcome } = operation;
    const accesses = (operation.parts ?? [operation]).flatMap((part) =>
      outcome === "info" && part.kind === "put" && ambiguousKeys.has(part.key)
        ? []
        : toRegisterOperations(operation, part, deleted),
    );
    if (accesses.length === 0) return [];
    return [
      {
        name: `r${request}`,
        process,
        invoked: getStart(operation),
        completed: outcome === "ok" ? getEnd(operation) : Number.POSITIVE_INFINITY,
        status: outcome,
        operations: accesses,
      },
    ];
  });
}

function findDeletedKeys(operations: readonly Operation[]): ReadonlySet<string> {
  const keys = operations.flatMap((operation) =>
    (operation.parts ?? [operation]).filter(({ kind }) => kind === "delete").map(({ key }) => key),
  );
  return new Set(keys);
}

function toRegisterOperations(
  operation: Operation,
  part: ItemAccess | PartOperation,
  deleted: ReadonlySet<string>,
): RegisterOperation[] {
  const { outcome, parts } = operation;
  const { kind, key, argument, result, version } = part;
  const isOk = outcome === "ok";
  if (kind === "get") {
    const isCheckable = parts !== undefined || isStrong(operation);
    if (!isOk || !isCheckable || (result === undefined && deleted.has(key))) return [];
    if (operation.siblings !== undefined) return [];
    return [{ kind: "read", key, value: result ?? null, version }];
  }
  if (!isWrite({ kind: kind as Operation["kind"] })) return [];
  const value = kind === "put" ? argument : result;
  if (outcome === "fail" || value === undefined) return [];
  return [
    {
      kind: "write",
      key,
      value,
      ...(isOk && version !== undefined && version > 0 ? { version } : {}),
    },
  ];
}
