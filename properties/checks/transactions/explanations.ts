/**
 * Explains dependencies between transactions in English, for the proofs of anomalies. The
 * dependency kinds are ww (a write follows a write), wr (a read observes a write), rw (a read
 * misses a later write), process order and real-time order.
 */

import type { Walk } from "./graph/cycle-search.ts";
import { type Digraph, process, realtime, rw, through, wr, ww } from "./graph/dependency-graph.ts";
import type {
  CycleStep,
  DependencyKind,
  Key,
  ListOperation,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "./transaction-history.ts";

export interface ExplanationContext {
  readonly transactions: readonly Transaction[];
  readonly keys: readonly {
    readonly key: Key;
    /** The values in version order. Empty if the version order is unknown. */
    readonly values: readonly (WrittenValue | null | undefined)[];
  }[];
  nameOf(transaction: number): string;
}

type Operation = ListOperation | RegisterOperation;

export const createTransactionNamer =
  (transactions: readonly Transaction[]) =>
  (transaction: number): string =>
    transactions[transaction]!.name ?? `T${transaction + 1}`;

const kinds: ReadonlyMap<number, DependencyKind> = new Map([
  [ww, "ww"],
  [wr, "wr"],
  [rw, "rw"],
  [process, "process"],
  [realtime, "realtime"],
]);

/**
 * Converts a closed walk into steps between transactions. It omits the `through` edges that leave
 * relay nodes, which are auxiliary nodes that stand in for many pairwise edges.
 */
export function toCycleSteps(graph: Digraph, walk: Walk, context: ExplanationContext): CycleStep[] {
  const edges = walk.filter((edge) => graph.kind[edge] !== through);
  return edges.map((edge, step) => {
    const next = edges[(step + 1) % edges.length]!;
    return toCycleStep(graph, edge, graph.origin[graph.source[next]!]!, context);
  });
}

/**
 * Converts an edge into a step to transaction `to`, which is the edge's target or the transaction
 * after a relay node.
 */
export function toCycleStep(
  graph: Digraph,
  edge: number,
  to: number,
  context: ExplanationContext,
): CycleStep {
  const from = graph.origin[graph.source[edge]!]!;
  const kind = kinds.get(graph.kind[edge]!)!;
  const keyNumber = graph.key[edge]!;
  const key = keyNumber < 0 ? undefined : context.keys[keyNumber]!.key;
  return {
    from,
    to,
    kind,
    key,
    because: explainDependency(context, kind, from, to, keyNumber, graph.at[edge]!),
  };
}

export function explainDependency(
  context: ExplanationContext,
  kind: DependencyKind,
  from: number,
  to: number,
  keyNumber: number,
  versionPosition: number,
): string {
  const [first, second] = [context.nameOf(from), context.nameOf(to)];
  const { transactions } = context;
  if (kind === "process") {
    return `process ${transactions[from]!.process} ran ${first} before ${second}`;
  }
  if (kind === "realtime") return `${first} ended before ${second} began`;
  const { key, values } = context.keys[keyNumber]!;
  const [earlier, later] = [transactions[from]!.operations, transactions[to]!.operations];
  if (kind === "wr") {
    const read = findRead(later, key, (each) => observesWriteBy(each, earlier));
    return `${second} ${describeTransactionOperation(read)}, which ${first} ${isListRead(read) ? "appended to" : "wrote"}`;
  }
  const write = findWrite(later, key, values[versionPosition]);
  if (kind === "rw") {
    const read = findRead(earlier, key, (each) => !observesWriteBy(each, later));
    return `${first} ${describeTransactionOperation(read)} and missed the next write, in which ${second} ${describeTransactionOperation(write)}`;
  }
  const isWrittenByEarlier = (value: WrittenValue | null | undefined) =>
    earlier.some((each) => each.value === value);
  const earlierWrite = findWrite(
    earlier,
    key,
    values.slice(0, versionPosition).findLast(isWrittenByEarlier),
  );
  return `${first} ${describeTransactionOperation(earlierWrite)}, and after that ${second} ${describeTransactionOperation(write)}`;
}

function findRead(
  operations: readonly Operation[],
  key: Key,
  matches: (read: Operation) => boolean,
): Operation {
  const reads = operations.filter((each) => each.kind === "read" && each.key === key);
  return reads.find(matches) ?? reads[0]!;
}

const isListRead = ({ value }: Operation): boolean => Array.isArray(value);

/**
 * True if the read returned a value that one of the operations wrote. For a list, only the last
 * element counts.
 */
function observesWriteBy(read: Operation, operations: readonly Operation[]): boolean {
  const observedValue = Array.isArray(read.value) ? read.value.at(-1) : read.value;
  const version = getVersion(read);
  return operations.some(
    (each) =>
      each.kind !== "read" &&
      each.key === read.key &&
      (version === undefined ? each.value === observedValue : getVersion(each) === version),
  );
}

const getVersion = (operation: Operation): number | undefined =>
  "version" in operation ? operation.version : undefined;

/** Returns the write of this value, or the last write to the key if there is none. */
function findWrite(
  operations: readonly Operation[],
  key: Key,
  value: WrittenValue | null | undefined,
): Operation {
  const writes = operations.filter((each) => each.kind !== "read" && each.key === key);
  return writes.find((each) => each.value === value) ?? writes.at(-1)!;
}

/** Describes an operation, for example "read x = [1 2]", "appended 3 to x" or "wrote x = 3". */
export function describeTransactionOperation(operation: Operation): string {
  const { kind, key, value } = operation;
  if (kind === "append") return `appended ${value} to ${key}`;
  if (kind === "write") return value === null ? `removed ${key}` : `wrote ${key} = ${value}`;
  if (Array.isArray(value)) return `read ${key} = ${formatValueList(value)}`;
  if (value === undefined) return `read ${key} at version ${getVersion(operation)}`;
  return `read ${key} = ${value ?? "nothing"}`;
}

const maxListElements = 8;

/** Formats a list in square brackets. A long list is truncated to its last elements. */
export function formatValueList(values: readonly WrittenValue[]): string {
  const ellipsis = values.length > maxListElements ? "… " : "";
  return `[${ellipsis}${values.slice(-maxListElements).join(" ")}]`;
}
