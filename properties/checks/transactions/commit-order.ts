/**
 * Checks read committed, read atomic and causal consistency. Each level requires certain
 * transactions to commit before others, and it is violated if those requirements form a cycle. In
 * the graph, `wr` edges are reads-from, `process` edges are session order, and `ww` edges are the
 * write orders that the level implies. For example, this history violates read atomic:
 *
 *     T1: write x = 1, write y = 1
 *     T2: read x = 1, write x = 2, write y = 2    (T1 precedes T2, which read its write)
 *     T3: read y = 1, read x = 2                  (T2 precedes T1: T3 saw T2 but read y from T1)
 */

import { createStepBudget } from "../linearizability/budget.ts";
import type { Anomalies } from "./anomalies.ts";
import { addCausalWriters, hasRoomForClocks } from "./causal-clocks.ts";
import { createTransactionNamer, toCycleStep } from "./explanations.ts";
import { findStrongComponents } from "./graph/components.ts";
import { findShortestCycle } from "./graph/cycle-search.ts";
import { extractCyclicSubgraphs } from "./graph/cycles.ts";
import { Dependencies, type Digraph, data, process, wr, ww } from "./graph/dependency-graph.ts";
import type { RegisterIndex } from "./register-index.ts";
import type { Anomaly, AnomalyName, CycleStep } from "./transaction-history.ts";
import { type AddPrecedence, addVisibleWriters } from "./visible-writers.ts";

export type CommitLevel = "read-committed" | "read-atomic" | "causal";

/** The limit on reported components, because finding short cycles in many of them is slow. */
const maxReportedComponents = 10;

const allEdgeKinds = data | process;
const levels: readonly CommitLevel[] = ["read-committed", "read-atomic", "causal"];

/**
 * Reports a cycle for the weakest level whose required commit order has one (Biswas and Enea,
 * OOPSLA 2019). Returns the levels that could not be decided within the memory limit.
 */
export function addCommitCycles(
  index: RegisterIndex,
  anomalies: Anomalies,
): readonly CommitLevel[] {
  const findCycles = (level: CommitLevel) =>
    extractCyclicSubgraphs(buildCommitOrder(index, level), allEdgeKinds);
  const canCheckCausal = hasRoomForClocks(index);
  // A cycle at a weaker level is also a cycle at the stronger levels, so a valid history needs only
  // one check.
  if (canCheckCausal && findCycles("causal").length === 0) return [];
  for (const level of canCheckCausal ? levels : levels.filter((each) => each !== "causal")) {
    const components = findCycles(level);
    for (const component of components.slice(0, maxReportedComponents))
      anomalies.add(describeCycle(component, level, index));
    if (components.length > 0) return [];
  }
  return canCheckCausal ? [] : ["causal"];
}

/** Builds the graph of session order, reads-from and the level's own constraints. */
function buildCommitOrder(index: RegisterIndex, level: CommitLevel): Digraph {
  const { transactions, sessions, reads } = index;
  // The initial state is the node after the last transaction, and precedes everything.
  const initialState = transactions.length;
  const graph = new Dependencies(initialState + 1);
  sessions.before.forEach((predecessor, transaction) => {
    if (sessions.isIncluded[transaction] === 0) return;
    graph.add(predecessor < 0 ? initialState : predecessor, transaction, process);
  });
  for (let reader = 0; reader < transactions.length; reader += 1) {
    for (let row = reads.start[reader]!; row < reads.start[reader + 1]!; row += 1) {
      const from = reads.from[row]!;
      if (from !== initialState) graph.add(from, reader, wr, reads.key[row]!);
    }
  }
  const addPrecedence: AddPrecedence = (earlier, later, reader, key) =>
    graph.add(earlier, later, ww, key, reader);
  if (level !== "causal") addVisibleWriters(index, level, addPrecedence);
  else {
    const directGraph = graph.digraph();
    const { of: componentByNode, count } = findStrongComponents(directGraph, allEdgeKinds);
    // Fewer components than nodes means that the graph already has a cycle.
    if (count < directGraph.size) return directGraph;
    // Components are numbered in reverse topological order, so reversing them puts writers before
    // their readers.
    const order = new Int32Array(count);
    componentByNode.forEach((component, transaction) => {
      order[count - 1 - component] = transaction;
    });
    addCausalWriters(index, order, addPrecedence);
  }
  return graph.digraph();
}

const anomalyByLevel: Readonly<Record<CommitLevel, AnomalyName>> = {
  "read-committed": "non-monotonic-read",
  "read-atomic": "fractured-read",
  causal: "causality-violation",
};

const maxCycleSearchSteps = 10_000_000;

function describeCycle(component: Digraph, level: CommitLevel, index: RegisterIndex): Anomaly {
  const search = (firstKind: number, returnKinds: number) =>
    findShortestCycle(component, firstKind, returnKinds, createStepBudget(maxCycleSearchSteps));
  const directCycle = search(wr, wr | process);
  const walk = directCycle ?? search(allEdgeKinds, allEdgeKinds)!;
  const getName = createNamer(index);
  const cycle = walk.map((edge, position): CycleStep => {
    // A step leads to the source of the next edge. `origin` maps a node to its transaction.
    const to = component.origin[component.source[walk[(position + 1) % walk.length]!]!]!;
    return component.kind[edge] === ww
      ? explainInferredStep(component, edge, to, index)
      : explainDirectStep(component, edge, to, index);
  });
  const name = directCycle === undefined ? anomalyByLevel[level] : nameDirectCycle(cycle);
  const rulesOut = directCycle === undefined ? level : "read-committed";
  return {
    name,
    called: undefined,
    rulesOut,
    transactions: cycle.map(({ from }) => from).filter((each) => each < index.transactions.length),
    cycle,
    proof: `${cycle.map(({ because: explanation }) => explanation).join("; ")}: so ${getName(cycle[0]!.from)} precedes itself, which is a cycle.`,
  };
}

const nameDirectCycle = (cycle: readonly CycleStep[]): AnomalyName =>
  cycle.some(({ kind }) => kind === "process") ? "G1c-process" : "G1c";

const createNamer =
  ({ transactions }: RegisterIndex) =>
  (transaction: number): string =>
    transaction === transactions.length
      ? "the initial state"
      : createTransactionNamer(transactions)(transaction);

/**
 * Explains an inferred write order. The edge's `at` field holds the reader that observed
 * transaction `from` but read the key from transaction `to`.
 */
function explainInferredStep(
  component: Digraph,
  edge: number,
  to: number,
  index: RegisterIndex,
): CycleStep {
  const getName = createNamer(index);
  const from = component.origin[component.source[edge]!]!;
  const key = index.keys[component.key[edge]!]!;
  const reader = getName(component.at[edge]!);
  const explanation = `${getName(from)} precedes ${getName(to)}, because ${reader} observed ${getName(from)}, which wrote ${key}, but read ${key} from ${getName(to)}`;
  return { from, to, kind: "ww", key, because: explanation };
}

function explainDirectStep(
  component: Digraph,
  edge: number,
  to: number,
  index: RegisterIndex,
): CycleStep {
  const { transactions } = index;
  const from = component.origin[component.source[edge]!]!;
  if (from < transactions.length) {
    const keys = index.keys.map((key) => ({ key, values: [] }));
    return toCycleStep(component, edge, to, { transactions, keys, nameOf: createNamer(index) });
  }
  const explanation = `the initial state precedes ${createNamer(index)(to)}`;
  return { from, to, kind: "process", key: undefined, because: explanation };
}
