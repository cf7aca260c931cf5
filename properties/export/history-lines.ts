/**
 * Formats a history in Jepsen's style: an `invoke` entry for every attempt and an `ok`, `fail` or
 * `info` entry for its outcome, in time order.
 */

import type { Operation } from "../../sim/client/history.ts";
import { EarliestFirst } from "../../sim/parts/earliest-first.ts";

/** One line of `history.jsonl`. */
interface HistoryEntry {
  readonly case: string;
  readonly index: number;
  /** Simulated time in microseconds. */
  readonly time: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  /**
   * Jepsen's checkers require that a process has only one operation at a time. Each operation takes
   * the lowest free number, and an operation without a response never releases it.
   */
  readonly process: number;
  readonly client: string;
  /** The operation's kind. `f` is Jepsen's name for this field. */
  readonly f: Operation["kind"];
  readonly key: string;
  readonly value: string | number | null;
  readonly request: number;
  readonly consistency?: string | undefined;
  /** The guarantee of the `consistency` level. Absent if the level's name implies it. */
  readonly promised?: Operation["promised"] | undefined;
  readonly condition?: Operation["condition"];
  readonly attempt?: number | undefined;
  readonly retryOf?: number | undefined;
  readonly phase?: Operation["phase"] | undefined;
  readonly siblings?: Operation["siblings"] | undefined;
  readonly version?: number | undefined;
  readonly units?: number | undefined;
  readonly error?: string | undefined;
  readonly tenant?: string | undefined;
  /** The components of `key`. */
  readonly item?: Operation["item"] | undefined;
  /** The parameters of a query or scan. */
  readonly range?: Operation["range"] | undefined;
  readonly page?: Operation["page"] | undefined;
  readonly throttle?: Operation["throttle"] | undefined;
  /** For a transaction, its single-item operations. */
  readonly parts?: Operation["parts"] | undefined;
  readonly token?: string | undefined;
  /** For a canceled transaction, the cancellation reasons in the order of `parts`. */
  readonly reasons?: Operation["reasons"] | undefined;
}

/**
 * Yields the entries of a history. At equal times, invocations come before completions, so that the
 * file implies no ordering that the run did not have. Only in-flight operations are held in memory.
 *
 * @param operations in invocation order
 * @param end the time in microseconds at which operations without a response are recorded as `info`
 */
export function* historyEntries(
  caseName: string,
  operations: Iterable<Operation>,
  end: number,
): Generator<HistoryEntry> {
  const processes = createProcessPool();
  const inFlight = new EarliestFirst<InFlightOperation>();
  let index = 0;
  const positionAt = (time: number): EntryPosition => ({ case: caseName, index: index++, time });
  const complete = (time: number): HistoryEntry => {
    const { operation, process } = inFlight.take();
    if (operation.outcome !== "info") processes.giveBack(process);
    return completion(positionAt(time), process, operation);
  };
  for (const operation of operations) {
    const { invoked, completed = Math.max(end, invoked) } = operation;
    for (let { time } = inFlight; time !== undefined && time < invoked; time = inFlight.time) {
      yield complete(time);
    }
    const process = processes.take();
    yield invocation(positionAt(invoked), process, operation);
    inFlight.put(completed, { operation, process });
  }
  for (let { time } = inFlight; time !== undefined; time = inFlight.time) yield complete(time);
}

interface InFlightOperation {
  readonly operation: Operation;
  readonly process: number;
}

/** Yields one JSON document per line. */
export function* historyLines(...args: Parameters<typeof historyEntries>): Generator<string> {
  for (const entry of historyEntries(...args)) yield `${JSON.stringify(entry)}\n`;
}

type EntryPosition = Pick<HistoryEntry, "case" | "index" | "time">;

/**
 * Copies fields one by one, because a long run creates half a million entries and object spread is
 * slow.
 */
const invocation = (
  position: EntryPosition,
  process: number,
  operation: Operation,
): HistoryEntry => ({
  case: position.case,
  index: position.index,
  time: position.time,
  type: "invoke",
  process,
  client: operation.process,
  f: operation.kind,
  key: operation.key,
  value: operation.argument ?? null,
  request: operation.request,
  consistency: operation.consistency,
  promised: operation.promised,
  condition: operation.condition,
  attempt: operation.attempt,
  retryOf: operation.retryOf,
  phase: operation.phase,
  tenant: operation.tenant,
  item: operation.item,
  range: operation.range,
  parts: operation.parts,
  token: operation.token,
});

const completion = (
  position: EntryPosition,
  process: number,
  operation: Operation,
): HistoryEntry => {
  const isOk = operation.outcome === "ok";
  return {
    case: position.case,
    index: position.index,
    time: position.time,
    type: operation.outcome,
    process,
    client: operation.process,
    f: operation.kind,
    key: operation.key,
    value: (isOk ? operation.result : operation.argument) ?? null,
    request: operation.request,
    siblings: operation.siblings,
    version: isOk ? operation.version : undefined,
    units: isOk ? operation.units : undefined,
    error: isOk ? undefined : operation.error,
    page: operation.page,
    throttle: operation.throttle,
    parts: operation.parts,
    reasons: operation.reasons,
  };
};

interface ProcessPool {
  take(): number;
  giveBack(process: number): void;
}

function createProcessPool(): ProcessPool {
  // The free process numbers are kept sorted, so that the lowest is reused first. A stack would be
  // faster, but the numbers in the output would jump around, and the list is short.
  const free: number[] = [];
  let next = 0;
  return {
    take() {
      const lowest = free.shift();
      if (lowest !== undefined) return lowest;
      next += 1;
      return next - 1;
    },
    giveBack(process) {
      const insertAt = free.findIndex((each) => each > process);
      free.splice(insertAt === -1 ? free.length : insertAt, 0, process);
    },
  };
}
