import { TickCounter } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { createOperationBuffer, type OperationBuffer } from "../../recorders/operation-buffer.ts";
import { detectHistoryFormat } from "./format-detection.ts";
import { FormatError } from "./format-error.ts";
import { isOneObjectPerLine, parseJsonObjects } from "./json-objects.ts";

export interface StoredCase {
  readonly name: string;
  /** In order of invocation. */
  readonly operations: readonly Operation[];
}

/** The fields of a `history.jsonl` line that the checker needs. */
interface HistoryLine {
  readonly case: string;
  /** The position of the event in its case. Without it, events with equal times are concurrent. */
  readonly index?: number;
  readonly time: number;
  readonly type: "invoke" | Operation["outcome"];
  readonly client: string;
  /** The kind of operation, under the name that Jepsen uses. */
  readonly f: Operation["kind"];
  readonly key: string;
  readonly value: string | number | null;
  readonly request: Operation["request"];
  readonly consistency?: Operation["consistency"];
  readonly promised?: Operation["promised"];
  readonly condition?: Operation["condition"];
  readonly attempt?: number;
  readonly retryOf?: Operation["retryOf"];
  readonly phase?: Operation["phase"];
  readonly siblings?: Operation["siblings"];
  readonly version?: number;
  readonly units?: number;
  readonly error?: Operation["error"];
  readonly item?: Operation["item"];
  readonly parts?: Operation["parts"];
  readonly token?: string;
}

type DraftOperation = { -readonly [Field in keyof Operation]: Operation[Field] };

interface DraftCase {
  readonly name: string;
  readonly operations: OperationBuffer;
  /** The operations that await a response, by request ID. */
  readonly open: Map<number, DraftOperation>;
  /** Each client's number, in order of first appearance. */
  readonly clients: Map<string, number>;
  readonly ticks: TickCounter;
  /** The highest `index` so far. A line with a lower one has been moved. */
  maxIndex: number;
}

/**
 * Parses Quorate's `history.jsonl`, which has one object per invocation and per response, grouped
 * by case. Files that another tool has reformatted are accepted too. An operation without a
 * response is treated as `info`.
 * @param text the content, which may be in chunks only if each object is on one line (see
 * `isLineDelimitedQuorateHistory`)
 * @param scratch temporary storage for histories that do not fit in memory
 * @throws FormatError with the first invalid line
 */
export function readQuorateHistory(
  text: string | Iterable<string>,
  scratch?: Scratch,
): readonly StoredCase[] {
  const cases = new Map<string, DraftCase>();
  for (const { value, at: lineNumber } of parseJsonObjects(text)) {
    const line = validateLine(value, lineNumber);
    const currentCase = cases.get(line.case) ?? createCase(line.case, scratch);
    cases.set(line.case, currentCase);
    currentCase.maxIndex = Math.max(currentCase.maxIndex, line.index ?? -1);
    if (line.type === "invoke") recordInvocation(currentCase, line, lineNumber);
    else recordResponse(currentCase, line, lineNumber);
  }
  return [...cases.values()].map(({ name, operations }) => ({
    name,
    operations: operations.all(),
  }));
}

/** True if a text that starts like this is a Quorate history with one object per line. */
export function isLineDelimitedQuorateHistory(beginning: string): boolean {
  try {
    return isOneObjectPerLine(beginning) && detectHistoryFormat(beginning) === "quorate";
  } catch {
    return false;
  }
}

const createCase = (name: string, scratch: Scratch | undefined): DraftCase => ({
  name,
  operations: createOperationBuffer(scratch),
  open: new Map(),
  clients: new Map(),
  ticks: new TickCounter(),
  maxIndex: -1,
});

const eventTypes: ReadonlySet<unknown> = new Set(["invoke", "ok", "fail", "info"]);
const operationKinds: ReadonlySet<unknown> = new Set([
  ...["get", "put", "update", "delete", "query", "scan"],
  ...["transact-write", "transact-get", "transaction"],
]);

function validateLine(value: unknown, lineNumber: number): HistoryLine {
  const line = value as Partial<HistoryLine> | null;
  const problem = findProblem(line);
  if (problem !== undefined) throw new FormatError(lineNumber, problem);
  return line as HistoryLine;
}

function findProblem(line: Partial<HistoryLine> | null): string | undefined {
  if (typeof line !== "object" || line === null)
    return "found a value that is not an object, expected an event";
  if (typeof line.case !== "string") return 'an event has no "case" field';
  if (!eventTypes.has(line.type)) {
    return `an event has the type ${JSON.stringify(line.type)}: expected invoke, ok, fail or info`;
  }
  if (!operationKinds.has(line.f)) {
    return `an event has the kind ${JSON.stringify(line.f)}: expected one of ${[...operationKinds].join(", ")}`;
  }
  const { time, request, key, client } = line;
  if (!Number.isFinite(time) || !Number.isSafeInteger(request)) {
    return 'an event needs numbers for "time" and "request"';
  }
  if (typeof key !== "string" || typeof client !== "string") {
    return 'an event needs strings for "key" and "client"';
  }
  return undefined;
}

function recordInvocation(
  { operations, open, clients, ticks, maxIndex }: DraftCase,
  line: HistoryLine,
  lineNumber: number,
): void {
  const { request, client } = line;
  if (open.has(request)) {
    throw new FormatError(lineNumber, `request ${request} is invoked again before its response`);
  }
  if (!clients.has(client)) clients.set(client, clients.size);
  const draft: DraftOperation = {
    request,
    client: clients.get(client)!,
    process: client,
    kind: line.f,
    key: line.key,
    consistency: line.consistency,
    argument: line.value ?? undefined,
    condition: line.condition,
    attempt: line.attempt ?? 0,
    retryOf: line.retryOf,
    phase: line.phase ?? "load",
    invoked: line.time as Operation["invoked"],
    completed: undefined,
    outcome: "info",
    result: undefined,
    version: 0,
    units: 0,
    error: undefined,
    ...(line.promised === undefined ? {} : { promised: line.promised }),
    ...(line.item === undefined ? {} : { item: line.item }),
    ...(line.parts === undefined ? {} : { parts: line.parts }),
    ...(line.token === undefined ? {} : { token: line.token }),
  };
  if (line.index === maxIndex) ticks.recordInvocation(draft);
  open.set(request, draft);
  operations.push(draft);
}

function recordResponse(
  { open, ticks, maxIndex }: DraftCase,
  line: HistoryLine,
  lineNumber: number,
): void {
  const draft = open.get(line.request);
  if (draft === undefined) {
    throw new FormatError(lineNumber, `request ${line.request} has a response but no invocation`);
  }
  open.delete(line.request);
  draft.completed = line.time as Operation["invoked"];
  if (line.index === maxIndex) ticks.recordResponse(draft, line.time);
  // A moved response gets a tick that no invocation exceeds.
  else if (maxIndex >= 0) draft.completedTick = maxIndex;
  draft.outcome = line.type as Operation["outcome"];
  draft.error = line.error;
  if (line.parts !== undefined) draft.parts = line.parts;
  if (line.type !== "ok") return;
  draft.result = line.value ?? undefined;
  draft.version = line.version;
  draft.units = line.units;
  if (line.siblings !== undefined) draft.siblings = line.siblings;
}
