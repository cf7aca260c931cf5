import { type Digraph, through } from "./dependency-graph.ts";

/** The strongly connected components of a graph. */
export interface Components {
  /** The component number of each node. No edge leads to a component with a higher number. */
  readonly of: Int32Array;
  readonly count: number;
}

/**
 * Runs Tarjan's algorithm (1972) iteratively, following relay edges and the edges selected by
 * `mask`.
 */
export function findStrongComponents(graph: Digraph, mask: number): Components {
  const { size, start, target, kind } = graph;
  const allowed = mask | through;
  const of = new Int32Array(size).fill(-1);
  const low = new Int32Array(size);
  const edges = start.slice(0, size);
  const path = new Int32Array(size);
  const open = new Int32Array(size);
  let [depth, opened, discovered, count] = [0, 0, 0, 0];
  for (let root = 0; root < size; root += 1) {
    if (low[root] !== 0) continue;
    path[depth++] = root;
    while (depth > 0) {
      const node = path[depth - 1]!;
      if (edges[node] === start[node] && low[node] === 0) {
        low[node] = ++discovered;
        open[opened++] = node;
        // Until a node's component is known, `of` stores its discovery number.
        of[node] = -1 - discovered;
      }
      let isDeeper = false;
      while (edges[node]! < start[node + 1]!) {
        const edge = edges[node]!++;
        if ((kind[edge]! & allowed) === 0) continue;
        const next = target[edge]!;
        if (low[next] === 0) {
          path[depth++] = next;
          isDeeper = true;
          // Revisit this edge afterwards to take over the child's low-link value.
          edges[node]! -= 1;
          break;
        }
        if (of[next]! < 0 && low[next]! < low[node]!) low[node] = low[next]!;
      }
      if (isDeeper) continue;
      depth -= 1;
      if (low[node] !== -1 - of[node]!) continue;
      for (let member = -1; member !== node; ) {
        member = open[--opened]!;
        of[member] = count;
      }
      count += 1;
    }
  }
  return { of, count };
}

/**
 * Returns the components with more than one node, ordered by their first node. Each lists its nodes
 * in ascending order.
 */
export function listCyclicComponents({ of, count }: Components): Int32Array[] {
  if (count === of.length) return [];
  const sizes = new Int32Array(count);
  for (const component of of) sizes[component]! += 1;
  const members = new Map<number, number[]>();
  of.forEach((component, node) => {
    if (sizes[component]! < 2) return;
    const list = members.get(component);
    if (list === undefined) members.set(component, [node]);
    else list.push(node);
  });
  return [...members.values()].map((list) => Int32Array.from(list));
}
