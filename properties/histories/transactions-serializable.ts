import {
  type History,
  isPaged,
  isStrong,
  isWrite,
  type Operation,
  type PartOperation,
} from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { HistoryProperty } from "../property.ts";
import { checkKnownVersions } from "../transactions/known-versions.ts";
import { checkRegisters } from "../transactions/registers.ts";
import type {
  RegisterOperation,
  Transaction,
  TransactionReport,
} from "../transactions/transaction-history.ts";
import { requestsOf } from "./singly.ts";

type One = Transaction<RegisterOperation>;
type Touch = Pick<Operation, "kind" | "key" | "argument" | "result" | "version">;

/**
 * Transactions together with single requests, each of those a transaction of its own. The position
 * of a write in its partition's log is the version that it makes, so that nothing has to be guessed;
 * where an answer does not tell it (nobody answered, or another coordinator finished), it is found by
 * the value, if that is the only one. Where a system tells no positions at all, values have to do, and
 * the verdict is unknown if one was written to an item more than once. Eventual reads, queries and scans promise nothing of the kind,
 * and what is read of a key that is also deleted is not looked at: where no item is, there is no
 * version. Real time is not asked for: the protocol does not promise it.
 */
export const transactionsSerializable: HistoryProperty = {
  kind: "history",
  name: "transactions-serializable",
  statement: "Transactions and single requests are as if they had run one after the other.",
  source: "ATC '23, §3.1, §3.2 (serializable with every single operation); claim T1",

  judge(history) {
    const transactions = transactionsOf(history);
    const checked = transactions.filter(({ operations }) => operations.length > 1).length;
    if (checked === 0) {
      return { verdict: "unknown", checked, reason: "no transaction of several items to judge" };
    }
    const hasPositions = !requestsOf(history.operations).some(hasNoPositions);
    const { models, anomalies } = hasPositions
      ? checkKnownVersions({ transactions })
      : reportByValues(transactions);
    const verdict = models.serializable;
    if (!hasPositions && verdict === "unknown") {
      const reason =
        "answers do not say in which order the writes of an item were, and neither do their values";
      return { verdict, checked, reason };
    }
    const worst = anomalies.find(({ rulesOut }) => rulesOut !== undefined);
    if (verdict !== "broken" || worst === undefined) {
      const reason = `${counted(checked, "transaction")} and ${counted(transactions.length - checked, "single request")}`;
      return { verdict: verdict === "broken" ? "unknown" : verdict, checked, reason };
    }
    const first = transactions[worst.transactions[0] ?? 0];
    return {
      verdict,
      checked,
      reason: `${worst.name}${worst.called === undefined ? "" : ` (${worst.called})`}: ${worst.proof}`,
      ...(first === undefined || !Number.isFinite(first.completed)
        ? {}
        : { at: first.completed as SimTime }),
      operations: worst.transactions.map((index) => Number(transactions[index]?.name?.slice(1))),
    };
  },
};

/**
 * The check by values also binds each client to the order of its own transactions, which is not asked for:
 * what breaks only that is looked at again, as if each transaction had a client of its own.
 */
function reportByValues(transactions: readonly One[]): TransactionReport {
  const report = checkRegisters({ transactions });
  if (report.models.serializable !== "broken") return report;
  return checkRegisters({
    transactions: transactions.map((one, process) => ({ ...one, process })),
  });
}

const hasNoPositions = ({ outcome, kind, parts, version }: Operation): boolean =>
  outcome === "ok" &&
  !isPaged({ kind }) &&
  (parts ?? [{ version }]).some((part) => part.version === undefined);

function transactionsOf({ operations }: History): readonly One[] {
  const deleted = deletedKeys(operations);
  const requests = requestsOf(operations);
  // An unanswered update can leave any number, so a value does not prove that an unanswered put wrote it.
  const ambiguous = new Set(
    requests
      .filter(({ outcome }) => outcome === "info")
      .flatMap((each) =>
        (each.parts ?? [each]).filter(({ kind }) => kind === "update").map(({ key }) => key),
      ),
  );
  return requests.flatMap((operation) => {
    const { request, process, invoked, completed, outcome } = operation;
    const touches = (operation.parts ?? [operation]).flatMap((part) =>
      outcome === "info" && part.kind === "put" && ambiguous.has(part.key)
        ? []
        : touchOf(operation, part, deleted),
    );
    if (touches.length === 0) return [];
    const end = outcome === "ok" ? completed : undefined;
    return [
      {
        name: `r${request}`,
        process,
        invoked,
        completed: end ?? Number.POSITIVE_INFINITY,
        status: outcome,
        operations: touches,
      },
    ];
  });
}

function deletedKeys(operations: readonly Operation[]): ReadonlySet<string> {
  const keys = operations.flatMap((operation) =>
    (operation.parts ?? [operation]).filter(({ kind }) => kind === "delete").map(({ key }) => key),
  );
  return new Set(keys);
}

function touchOf(
  operation: Operation,
  part: Touch | PartOperation,
  deleted: ReadonlySet<string>,
): RegisterOperation[] {
  const { outcome, parts } = operation;
  const { kind, key, argument, result, version } = part;
  const isOk = outcome === "ok";
  if (kind === "get") {
    const isJudged = parts !== undefined || isStrong(operation);
    if (!isOk || !isJudged || (result === undefined && deleted.has(key))) return [];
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
