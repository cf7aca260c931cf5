import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { RemainingBudget } from "../linearizability/budget.ts";
import { type EventPlan, initialStateEvent } from "./event-plan.ts";
import { Closure } from "./graph/closure.ts";
import { findStrongComponents } from "./graph/components.ts";
import { type Digraph, data, process, realtime, rw, ww } from "./graph/dependency-graph.ts";

const allEdgeKinds = data | process | realtime;

/** The ordering constraints of a plan, including all that could be inferred. */
export interface SaturatedOrder {
  readonly graph: Digraph;
  /** A topological order of events and relays, or undefined if there is a cycle. */
  readonly order: Int32Array | undefined;
}

/**
 * Infers ordering constraints until it reaches a fixed point or the budget runs out. For two
 * writers A and B of a key: if A precedes a reader of B's value, then A precedes B, and if A
 * follows B, then A follows all readers of B's value (Biswas and Enea 2019; Papadimitriou 1979).
 * This detects most invalid histories, and every cycle that it finds proves a violation.
 *
 * The plan's events are transactions or, for snapshot isolation, their starts and commits. A read's
 * `from` is the event that wrote its value. The budget limits time (`steps`) and memory (`words`).
 */
export function saturate(plan: EventPlan, budget: RemainingBudget): SaturatedOrder {
  const writers = groupWritersByKey(plan);
  for (;;) {
    const graph = plan.graph.digraph();
    const components = findStrongComponents(graph, allEdgeKinds);
    if (components.count < graph.size) return { graph, order: undefined };
    // Components are numbered in reverse topological order.
    const order = new Int32Array(graph.size);
    components.of.forEach((component, node) => {
      order[graph.size - 1 - component] = node;
    });
    const words = Closure.wordsOf(graph.size);
    const steps = Closure.countSteps(graph);
    if (steps > budget.steps || words > budget.words) return { graph, order };
    budget.steps -= steps;
    const closure = new Closure(graph, components);
    const hasChanged = inferConstraints(plan, writers, closure, budget);
    if (!hasChanged) return { graph, order };
  }
}

function groupWritersByKey({ events }: EventPlan): ReadonlyMap<number, readonly number[]> {
  const writers = new Map<number, number[]>();
  events.forEach(({ writes }, event) => {
    for (const key of writes) {
      appendTo(writers, key, event);
    }
  });
  return writers;
}

/** Runs one round of inference and returns true if it added a constraint. */
function inferConstraints(
  { events, graph }: EventPlan,
  writers: ReadonlyMap<number, readonly number[]>,
  closure: Closure,
  budget: RemainingBudget,
): boolean {
  let hasChanged = false;
  const add = (from: number, to: number, kind: number, key: number, inferredFrom: number): void => {
    if (closure.has(from, to)) return;
    graph.add(from, to, kind, key, inferredFrom);
    hasChanged = true;
  };
  events.forEach(({ reads, transaction, reserves }, event) => {
    for (const { key, from: source } of reads) {
      const others = writers.get(key) ?? [];
      budget.steps -= others.length;
      for (const other of others) {
        if (other === source || other === event) continue;
        if (source === initialStateEvent || closure.has(source, other))
          add(event, other, rw, key, transaction);
        else if (closure.has(other, event)) add(other, source, ww, key, transaction);
      }
    }
    // Snapshot isolation: `event` starts a transaction that commits at `event + 1`, and no other
    // writer of a reserved key may overlap it. A writer that commits (`other`) after this start
    // must therefore start (`other - 1`) after this commit.
    for (const key of reserves) {
      for (const other of writers.get(key) ?? []) {
        if (other === event + 1) continue;
        budget.steps -= 1;
        if (closure.has(event, other)) add(event + 1, other - 1, ww, key, transaction);
      }
    }
  });
  return hasChanged;
}
