import type { RemainingBudget } from "../../linearizability/budget.ts";
import { createStepBudget } from "../../linearizability/budget.ts";
import { findStrongComponents } from "./components.ts";
import { type Digraph, through } from "./dependency-graph.ts";

/** The edges of a closed walk in a graph, in order. */
export type Walk = readonly number[];

/**
 * Finds a shortest closed walk of one edge of `firstKind` followed by edges in the mask
 * `returnKinds`. A relay is an auxiliary node that stands in for many edges. The edges that leave
 * it have the kind `through`, and do not count toward the length. If the budget runs out, the
 * result is the shortest walk so far. If `returnKinds` includes `firstKind`, an existing cycle is
 * found regardless of the budget, because every such edge within a component has a return path.
 */
export function findShortestCycle(
  graph: Digraph,
  firstKind: number,
  returnKinds: number,
  budget: RemainingBudget,
): Walk | undefined {
  const search = new PathSearch(graph, returnKinds);
  const { of: componentByNode } = findStrongComponents(graph, returnKinds | firstKind);
  const hasReturnPaths = (returnKinds & firstKind) !== 0;
  let best: Walk | undefined;
  let bestReturnLength = Number.POSITIVE_INFINITY;
  for (let edge = 0; edge < graph.kind.length && bestReturnLength > 1; edge += 1) {
    const [from, to] = [graph.source[edge]!, graph.target[edge]!];
    if ((graph.kind[edge]! & firstKind) === 0 || componentByNode[from] !== componentByNode[to])
      continue;
    const mustFinish = best === undefined && hasReturnPaths;
    if (budget.steps <= 0 && !mustFinish) break;
    const path = search.path(
      to,
      from,
      bestReturnLength - 1,
      mustFinish ? createStepBudget(Infinity) : budget,
    );
    if (path === undefined) continue;
    best = [edge, ...path.edges];
    bestReturnLength = path.length;
  }
  return best;
}

interface Path {
  readonly edges: readonly number[];
  /** The number of edges, excluding `through` edges. */
  readonly length: number;
}

/** A breadth-first search in which `through` edges have zero cost. */
class PathSearch {
  private readonly graph: Digraph;
  private readonly mask: number;
  private budget: RemainingBudget = { steps: 0, words: 0 };
  /** The component of each node. No path leads to a component with a higher number. */
  private readonly component: Int32Array;
  /** The last search that visited each node. */
  private readonly lastVisitRound: Int32Array;
  private readonly cost: Int32Array;
  private readonly incomingEdge: Int32Array;
  private round = 0;

  constructor(graph: Digraph, mask: number) {
    this.graph = graph;
    this.mask = mask | through;
    this.component = findStrongComponents(graph, mask).of;
    this.lastVisitRound = new Int32Array(graph.size);
    this.cost = new Int32Array(graph.size);
    this.incomingEdge = new Int32Array(graph.size);
  }

  /** Finds a shortest path whose length is at most `limit`. */
  path(from: number, to: number, limit: number, budget: RemainingBudget): Path | undefined {
    if (this.component[from]! < this.component[to]!) return undefined;
    this.budget = budget;
    this.round += 1;
    this.lastVisitRound[from] = this.round;
    this.cost[from] = 0;
    let frontier = [from];
    for (let length = 0; frontier.length > 0 && length <= limit; length += 1) {
      const nextFrontier: number[] = [];
      // `visit` appends the targets of `through` edges to `frontier`, so this loop visits them too.
      for (const node of frontier) {
        if (node === to) return { edges: this.edgesTo(from, to), length };
        if (this.cost[node] === length)
          this.visit(node, this.component[to]!, frontier, nextFrontier);
      }
      if (this.budget.steps <= 0) return undefined;
      frontier = nextFrontier;
    }
    return undefined;
  }

  /** Relaxes the node's outgoing edges and enqueues the neighbors whose cost improved. */
  private visit(
    node: number,
    minComponent: number,
    frontier: number[],
    nextFrontier: number[],
  ): void {
    const { start, target, kind } = this.graph;
    this.budget.steps -= start[node + 1]! - start[node]! + 1;
    for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) {
      const neighbor = target[edge]!;
      if ((kind[edge]! & this.mask) === 0 || this.component[neighbor]! < minComponent) continue;
      const isRelayEdge = kind[edge] === through;
      const cost = this.cost[node]! + (isRelayEdge ? 0 : 1);
      if (this.lastVisitRound[neighbor] === this.round && this.cost[neighbor]! <= cost) continue;
      this.lastVisitRound[neighbor] = this.round;
      this.cost[neighbor] = cost;
      this.incomingEdge[neighbor] = edge;
      (isRelayEdge ? frontier : nextFrontier).push(neighbor);
    }
  }

  private edgesTo(from: number, to: number): number[] {
    const edges: number[] = [];
    for (let node = to; node !== from; node = this.graph.source[this.incomingEdge[node]!]!) {
      edges.push(this.incomingEdge[node]!);
    }
    return edges.reverse();
  }
}
