import { checkListAppend } from "../transactions/list-append/list-append.ts";
import { checkRegisters } from "../transactions/registers.ts";
import { type ModelName, modelFor } from "./chosen-model.ts";
import { type Datum, isList } from "./datum.ts";
import { FormatError } from "./format-error.ts";
import { judgedObject, type ObjectVerdict, requireObservation } from "./judged-object.ts";
import { judgedTransactions, type Level, type TransactionVerdict } from "./judged-transactions.ts";
import type { Dialect, ObjectHistory } from "./object-history.ts";
import { bankOf } from "./objects/banks.ts";
import { counterOf } from "./objects/counters.ts";
import { multiRegistersOf } from "./objects/multi-registers.ts";
import { mutexesOf } from "./objects/mutexes.ts";
import { queueOf } from "./objects/queues.ts";
import { registersOf } from "./objects/registers.ts";
import { setOf } from "./objects/sets.ts";
import { textsOf } from "./objects/texts.ts";
import { answersAlone, paired } from "./paired.ts";
import type { StoredCall, StoredEvent } from "./stored-call.ts";
import { hasOperation, listHistoryOf, registerHistoryOf, withoutTimes } from "./transactions-of.ts";

/** Jepsen and Maelstrom workloads that have no model here, by an operation that identifies them. */
const workloads: ReadonlyMap<string, string> = new Map([
  ["broadcast", "broadcast"],
  ["send", "kafka"],
  ["poll", "kafka"],
  ["assign", "kafka"],
  ["subscribe", "kafka"],
  ["echo", "echo"],
  ["generate", "unique-ids"],
]);

/** @throws FormatError that names the workload, so that it is not mistaken for a similar model */
function rejectUnsupportedWorkload(events: readonly StoredEvent[]): void {
  const event = events.find(({ f, type }) => type !== "info" && workloads.has(f));
  if (event === undefined) return;
  throw new FormatError(
    event.line,
    `the ${workloads.get(event.f)} workload (operation "${event.f}") is not supported: "quorate help check" lists the supported models`,
  );
}

/** Which calls of a history could contradict a model. A history without any passes every check. */

const blindWrites: readonly string[] = ["write", "put", "append", "add", "enqueue", "transfer"];

function observesState(call: StoredCall, dialect: Dialect): boolean {
  const { f, outcome, answer } = call;
  if (outcome !== "ok") return outcome === "fail" && f === "cas" && dialect.failuresTell;
  if (f === "drain") return isList(answer) && answer.length > 0;
  if (f !== "read" && f !== "txn") return !blindWrites.includes(f);
  return listReadValues(call).some((value) => value !== null || dialect.nilIsAValue);
}

function listReadValues({ f, outcome, asked, answer }: StoredCall): readonly Datum[] {
  if (outcome !== "ok") return [];
  // With several registers, a read is invoked with [KEY nil] and returns [KEY VALUE].
  if (f === "read")
    return [isList(asked) && asked.length === 2 && isList(answer) ? (answer[1] ?? null) : answer];
  if (f !== "txn" || !isList(answer)) return [];
  return answer
    .filter(isList)
    .filter(([name]) => name === "r" || name === "read")
    .map((step) => step[2] ?? null);
}

/** What old logs of etcd mean: a register that starts as nil, and is then read as nil. */
export const printed: Dialect = { initial: undefined, nilIsAValue: true, failuresTell: true };

/** What Knossos means: 0 at first, a read of nil is an unknown one, what failed is no matter. */
export const knossos: Dialect = { initial: 0, nilIsAValue: false, failuresTell: false };

interface CheckedCalls {
  readonly model: ModelName;
  readonly outcome: ObjectVerdict | TransactionVerdict;
}

/** Judges events by the model given, or the one that they are most likely meant for. */
export function checkEvents(
  events: readonly StoredEvent[],
  dialect: Dialect,
  asked: { readonly model?: ModelName | undefined; readonly level?: Level | undefined },
): CheckedCalls {
  rejectUnsupportedWorkload(events);
  const hasTimes = events.some(({ type }) => type === "invoke");
  const calls = hasTimes ? paired(events) : answersAlone(events);
  if (calls.length === 0) return { model: asked.model ?? "cas-register", outcome: nothing };
  const model = asked.model ?? modelFor(calls);
  const kind = model === "transactions" ? transactionKind(calls) : model;
  if (kind === "list-append" || kind === "rw-register") {
    return { model, outcome: judged(kind, calls, hasTimes, asked.level) };
  }
  if (kind === "etcd") throw new FormatError(events[0]!.line, noReport);
  if (!hasTimes) throw noTimes(events[0]!, kind);
  const history = objectsOf(kind, calls, dialect);
  const isTold = calls.some(({ f, outcome }) => {
    return outcome === "ok" || (outcome === "fail" && f === "cas" && dialect.failuresTell);
  });
  if (!isTold) return { model, outcome: nothingDone };
  const outcome = judgedObject(history);
  const isRegister = kind.endsWith("register");
  if (
    outcome.verdict === "holds" &&
    isRegister &&
    !dialect.nilIsAValue &&
    hasUnexplainedNil(kind, calls, dialect)
  ) {
    const sentence =
      "it is linearizable if reads of nil are ignored, as in Knossos, but they may show a lost write";
    return { model, outcome: { ...outcome, verdict: "unknown", sentence } };
  }
  const isObserved = calls.some((call) =>
    observesState(call, { ...dialect, nilIsAValue: isRegister }),
  );
  return { model, outcome: requireObservation(outcome, isObserved) };
}

/** A read of nil is either an unrecorded result or an empty register, and the file does not say which. */
function hasUnexplainedNil(
  model: ObjectName,
  calls: readonly StoredCall[],
  dialect: Dialect,
): boolean {
  if (!calls.some((call) => listReadValues(call).includes(null))) return false;
  const strict = { ...dialect, initial: undefined, nilIsAValue: true };
  return judgedObject(objectsOf(model, calls, strict)).verdict !== "holds";
}

export const nothing: ObjectVerdict = {
  verdict: "unknown",
  operations: 0,
  sentence: "there is nothing in it to judge",
};

export const nothingDone: ObjectVerdict = {
  ...nothing,
  sentence: "no operation in it was completed",
};

const noReport = "the model etcd is for operations.json of etcd's robustness tests";

const noTimes = ({ line }: StoredEvent, model: ModelName): FormatError =>
  new FormatError(
    line,
    `nothing in the file has the :type invoke: a ${model} can be judged only if it is known when operations began`,
  );

const transactionKind = (calls: readonly StoredCall[]): "list-append" | "rw-register" =>
  calls.some((call) => hasOperation(call, ["append"])) ? "list-append" : "rw-register";

/** Every level binds a client to the order of its own transactions, for lists as for registers. */
function judged(
  kind: "list-append" | "rw-register",
  calls: readonly StoredCall[],
  hasTimes: boolean,
  level: Level | undefined,
): TransactionVerdict {
  const hasReads = calls.some(
    (call) => call.outcome === "ok" && hasOperation({ ...call, asked: call.answer }, ["r", "read"]),
  );
  const told = { outcomes: calls.map(({ outcome }) => outcome), hasTimes, hasReads };
  if (kind === "list-append") {
    const { transactions } = listHistoryOf(calls);
    const history = { transactions: hasTimes ? transactions : withoutTimes(transactions) };
    return judgedTransactions(checkListAppend(history, { sessions: true }), told, level);
  }
  const { transactions, before } = registerHistoryOf(calls);
  const history = { transactions: hasTimes ? transactions : withoutTimes(transactions), before };
  return judgedTransactions(checkRegisters(history, { level }), told, level);
}

type ObjectName = Exclude<ModelName, "list-append" | "rw-register" | "transactions" | "etcd">;

function objectsOf(
  model: ObjectName,
  calls: readonly StoredCall[],
  dialect: Dialect,
): ObjectHistory {
  switch (model) {
    case "register":
      return registersOf(calls, dialect, false);
    case "cas-register":
      return registersOf(calls, dialect, true);
    case "multi-register":
      return multiRegistersOf(calls, dialect);
    case "mutex":
      return mutexesOf(calls);
    case "kv":
      return textsOf(calls);
    case "set":
      return setOf(calls);
    case "queue":
      return queueOf(calls);
    case "bank":
      return bankOf(calls);
    case "counter":
      return counterOf(calls);
  }
}
