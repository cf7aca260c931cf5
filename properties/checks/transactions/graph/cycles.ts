import type { RemainingBudget } from "../../linearizability/budget.ts";
import type { Anomalies } from "../anomalies.ts";
import { type ExplanationContext, toCycleSteps } from "../explanations.ts";
import type { Anomaly, AnomalyName } from "../transaction-history.ts";
import { findStrongComponents, listCyclicComponents } from "./components.ts";
import { classifyCycle } from "./cycle-names.ts";
import { findShortestCycle } from "./cycle-search.ts";
import {
  type Digraph,
  data,
  excludeAdjacentRw,
  extractSubgraph,
  process,
  realtime,
  rw,
  wr,
  ww,
} from "./dependency-graph.ts";

export interface CycleSearch extends ExplanationContext {
  /** If true, every model requires session order. Otherwise only the two strongest models do. */
  readonly sessions: boolean;
  readonly allowance: RemainingBudget;
}

/** Cycles with one edge of `firstKind`, whose other edges are in the mask `returnKinds`. */
interface CycleFamily {
  readonly firstKind: number;
  readonly returnKinds: number;
  readonly forbidsAdjacentRw: boolean;
}

const orderingEdges = process | realtime;

/** Ordered by the weakest model that they violate: G0, G1c, G-single, G-nonadjacent and G2. */
const families: readonly CycleFamily[] = [
  { firstKind: ww, returnKinds: ww | orderingEdges, forbidsAdjacentRw: false },
  { firstKind: wr, returnKinds: ww | wr | orderingEdges, forbidsAdjacentRw: false },
  { firstKind: rw, returnKinds: ww | wr | orderingEdges, forbidsAdjacentRw: false },
  { firstKind: rw, returnKinds: data | orderingEdges, forbidsAdjacentRw: true },
  { firstKind: rw, returnKinds: data | orderingEdges, forbidsAdjacentRw: false },
];

/**
 * Reports a shortest cycle of each anomaly type in each component. Cycles with process or real-time
 * edges are searched only where no cycle exists without them. Returns the cyclic components of the
 * graph without real-time edges.
 */
export function addCycles(graph: Digraph, search: CycleSearch, anomalies: Anomalies): Digraph[] {
  const sessionComponents: Digraph[] = [];
  for (const withRealtime of extractCyclicSubgraphs(graph, data | orderingEdges)) {
    const withoutRealtime = extractCyclicSubgraphs(withRealtime, data | process);
    sessionComponents.push(...withoutRealtime);
    if (withoutRealtime.length === 0)
      addCyclesInComponent(withRealtime, families, search, anomalies);
  }
  for (const component of sessionComponents) {
    const firstFamilyIndexes = extractCyclicSubgraphs(component, data).map((dataOnly) =>
      addCyclesInComponent(dataOnly, families, search, anomalies),
    );
    if (firstFamilyIndexes.length > 0 && !search.sessions) continue;
    // A cycle with session order matters only if it violates a weaker model than those found.
    const earlierFamilies = families.slice(0, Math.min(families.length, ...firstFamilyIndexes));
    addCyclesInComponent(component, earlierFamilies, search, anomalies);
  }
  return sessionComponents;
}

export function extractCyclicSubgraphs(graph: Digraph, mask: number): Digraph[] {
  const nodeIndexes = new Int32Array(graph.size);
  const components = listCyclicComponents(findStrongComponents(graph, mask));
  return components.map((nodes) => extractSubgraph(graph, nodes, mask, nodeIndexes));
}

/** Returns the index of the first family for which a cycle was found. */
function addCyclesInComponent(
  graph: Digraph,
  searchedFamilies: readonly CycleFamily[],
  search: CycleSearch,
  anomalies: Anomalies,
): number {
  const found = new Set<AnomalyName>();
  let firstFamily = families.length;
  searchedFamilies.forEach((family, index) => {
    const cycle = findCycle(graph, family, search);
    if (cycle === undefined || found.has(cycle.name)) return;
    found.add(cycle.name);
    firstFamily = Math.min(firstFamily, index);
    anomalies.add(cycle);
  });
  return firstFamily;
}

function findCycle(graph: Digraph, family: CycleFamily, search: CycleSearch): Anomaly | undefined {
  const { firstKind, returnKinds, forbidsAdjacentRw } = family;
  const searchedGraph = forbidsAdjacentRw ? excludeAdjacentRw(graph) : graph;
  const walk = findShortestCycle(searchedGraph, firstKind, returnKinds, search.allowance);
  if (walk === undefined) return undefined;
  const cycle = toCycleSteps(searchedGraph, walk, search);
  const explanations = cycle.map(({ because: explanation }) => explanation);
  const start = search.nameOf(cycle[0]!.from);
  return {
    ...classifyCycle(cycle, search.sessions),
    transactions: cycle.map(({ from }) => from),
    cycle,
    proof: `${explanations.join("; ")}: so ${start} precedes itself, which is a cycle.`,
  };
}
