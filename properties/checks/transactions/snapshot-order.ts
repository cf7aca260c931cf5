import type { Verdict } from "../../results/verdict.ts";
import type { RemainingBudget } from "../linearizability/budget.ts";
import { Closure } from "./graph/closure.ts";
import { type Components, findStrongComponents } from "./graph/components.ts";
import { Dependencies, type Digraph, data, process, ww } from "./graph/dependency-graph.ts";

type Pair = readonly [earlier: number, later: number];

/** A transaction has two nodes in the graph of walks, by the kind of edge that reached it. */
const afterOther = (transaction: number): number => 2 * transaction;
const afterRw = (transaction: number): number => 2 * transaction + 1;

/**
 * Decides whether writes with an unobserved order can be ordered under snapshot isolation, which,
 * unlike serializability, may forbid both orders of a pair. It applies the forced orderings first
 * and then guesses the rest.
 *
 * `walks` is the acyclic graph of walks without adjacent rw (read-write) edges. Each of `groups`
 * lists transactions that wrote the same key.
 */
export function decideSnapshotOrder(
  walks: Digraph,
  groups: readonly (readonly number[])[],
  budget: RemainingBudget,
): Verdict {
  const forced: Pair[] = [];
  for (;;) {
    const graph = addPairEdges(walks, forced);
    const components = findStrongComponents(graph, data | process);
    if (components.count < graph.size) return "broken";
    const words = Closure.wordsOf(graph.size);
    const pairs = groups.reduce((sum, { length }) => sum + length * length, 0);
    budget.steps -= pairs + Closure.countSteps(graph);
    if (budget.steps <= 0 || words > budget.words) return guessOrder(walks, groups, forced);
    const closure = new Closure(graph, components);
    const inferred = groups.map((group) => findForcedPairs(group, closure));
    if (inferred.includes("contradiction")) return "broken";
    const newPairs = inferred.flatMap((found) => (found === "contradiction" ? [] : found));
    if (newPairs.length === 0) return guessOrder(walks, groups, forced);
    forced.push(...newPairs);
  }
}

/**
 * Returns the pairs in which one transaction reaches the other but is not yet ordered before it.
 */
function findForcedPairs(group: readonly number[], closure: Closure): Pair[] | "contradiction" {
  const pairs: Pair[] = [];
  const reaches = (one: number, two: number): boolean =>
    closure.has(afterOther(one), afterOther(two)) || closure.has(afterOther(one), afterRw(two));
  for (const one of group) {
    for (const two of group) {
      if (one === two || !reaches(one, two)) continue;
      if (reaches(two, one)) return "contradiction";
      if (
        !closure.has(afterRw(one), afterOther(two)) ||
        !closure.has(afterOther(one), afterOther(two))
      ) {
        pairs.push([one, two]);
      }
    }
  }
  return pairs;
}

/**
 * Orders each group by the topological order of one kind of node, and then of the other. Returns
 * "holds" if either guess leaves the graph acyclic.
 */
function guessOrder(
  walks: Digraph,
  groups: readonly (readonly number[])[],
  forced: readonly Pair[],
): Verdict {
  const { of: componentByNode } = findStrongComponents(addPairEdges(walks, forced), data | process);
  for (const toNode of [afterOther, afterRw]) {
    const chains = groups.flatMap((group): Pair[] => {
      // Components are numbered in reverse topological order.
      const order = group.toSorted(
        (one, two) => componentByNode[toNode(two)]! - componentByNode[toNode(one)]!,
      );
      return order.slice(1).map((later, position) => [order[position]!, later]);
    });
    const graph = addPairEdges(walks, [...forced, ...chains]);
    if (isAcyclic(graph, findStrongComponents(graph, data | process))) return "holds";
  }
  return "unknown";
}

const isAcyclic = ({ size }: Digraph, { count }: Components): boolean => count === size;

/** Returns the graph of walks with an added ww edge for each pair. */
function addPairEdges(walks: Digraph, pairs: readonly Pair[]): Digraph {
  const graph = new Dependencies(walks.size);
  walks.source.forEach((source, edge) => {
    graph.add(source, walks.target[edge]!, walks.kind[edge]!);
  });
  for (const [earlier, later] of pairs) {
    graph.add(afterOther(earlier), afterOther(later), ww);
    graph.add(afterRw(earlier), afterOther(later), ww);
  }
  return graph.digraph();
}
