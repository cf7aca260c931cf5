/**
 * The dependency graph of a transaction history, stored in typed arrays.
 *
 * Besides transactions, the graph has relay nodes. "Each of these N transactions precedes each of
 * those M" is stored as N edges to a relay and M `through` edges from it, which takes N + M edges
 * instead of N × M. A path across a relay counts as one step, whose kind is that of the edge into
 * the relay.
 */

/**
 * Edge kinds are bit flags, so that a mask can select which kinds to follow. `ww`, `wr` and `rw`
 * are write-write, write-read and read-write dependencies, and `process` is the order within a
 * client session.
 */
export const ww = 1;
export const wr = 2;
export const rw = 4;
export const process = 8;
export const realtime = 16;
export const through = 32;
export const data = ww | wr | rw;

/**
 * Edges are sorted by source. The edges of `node` range from `start[node]` up to, but excluding,
 * `start[node + 1]`.
 */
export interface Digraph {
  readonly size: number;
  readonly start: Int32Array;
  readonly source: Int32Array;
  readonly target: Int32Array;
  readonly kind: Uint8Array;
  /** The index of the key that caused each edge, or -1 if there is none. */
  readonly key: Int32Array;
  /** The position of each edge's write among the versions of its key, or -1 if there is none. */
  readonly at: Int32Array;
  /** The number of each node in the graph from which this subgraph was extracted. */
  readonly origin: Int32Array;
}

/** Collects the edges of a graph. Nodes 0 to `transactions` - 1 are transactions. */
export class Dependencies {
  private nodes: number;
  private length = 0;
  /** Five integers per edge: source, target, kind, key and version position. */
  private columns: Int32Array;

  constructor(transactions: number) {
    this.nodes = transactions;
    // About eight edges per transaction are typical. The array grows if there are more.
    this.columns = new Int32Array(5 * (8 * transactions + 64));
  }

  relay(): number {
    this.nodes += 1;
    return this.nodes - 1;
  }

  add(from: number, to: number, kind: number, key = -1, versionPosition = -1): void {
    if (5 * this.length === this.columns.length) this.grow();
    const { columns } = this;
    const index = 5 * this.length;
    columns[index] = from;
    columns[index + 1] = to;
    columns[index + 2] = kind;
    columns[index + 3] = key;
    columns[index + 4] = versionPosition;
    this.length += 1;
  }

  private grow(): void {
    const grown = new Int32Array(2 * this.columns.length);
    grown.set(this.columns);
    this.columns = grown;
  }

  /** Builds a graph from the edges added so far. Each node's edges keep their insertion order. */
  digraph(): Digraph {
    const { nodes, length, columns } = this;
    const graph = createEmptyDigraph(createRange(nodes), length);
    const { start } = graph;
    // A counting sort by source node.
    for (let edge = 0; edge < length; edge += 1) start[columns[5 * edge]! + 1]! += 1;
    for (let node = 0; node < nodes; node += 1) start[node + 1]! += start[node]!;
    const nextSlots = start.slice(0, nodes);
    for (let index = 0; index < 5 * length; index += 5) {
      const edge = nextSlots[columns[index]!]!++;
      graph.source[edge] = columns[index]!;
      graph.target[edge] = columns[index + 1]!;
      graph.kind[edge] = columns[index + 2]!;
      graph.key[edge] = columns[index + 3]!;
      graph.at[edge] = columns[index + 4]!;
    }
    return graph;
  }
}

function createRange(count: number): Int32Array {
  const numbers = new Int32Array(count);
  for (let number = 0; number < count; number += 1) numbers[number] = number;
  return numbers;
}

function createEmptyDigraph(origin: Int32Array, edges: number): Digraph {
  return {
    size: origin.length,
    start: new Int32Array(origin.length + 1),
    source: new Int32Array(edges),
    target: new Int32Array(edges),
    kind: new Uint8Array(edges),
    key: new Int32Array(edges),
    at: new Int32Array(edges),
    origin,
  };
}

/**
 * Returns the subgraph induced by `nodes`, keeping relay edges and the edges selected by `mask`.
 * `nodeIndexes` is scratch space with one zero per node, and is all zeros again on return.
 */
export function extractSubgraph(
  graph: Digraph,
  nodes: Int32Array,
  mask: number,
  nodeIndexes: Int32Array,
): Digraph {
  const dependencies = new Dependencies(nodes.length);
  // Indexes are stored plus one, so that 0 marks a node outside the subgraph.
  nodes.forEach((node, index) => {
    nodeIndexes[node] = index + 1;
  });
  for (const node of nodes) {
    for (let edge = graph.start[node]!; edge < graph.start[node + 1]!; edge += 1) {
      const to = nodeIndexes[graph.target[edge]!]! - 1;
      const kind = graph.kind[edge]!;
      if (to < 0 || (kind & (mask | through)) === 0) continue;
      dependencies.add(nodeIndexes[node]! - 1, to, kind, graph.key[edge]!, graph.at[edge]!);
    }
  }
  for (const node of nodes) nodeIndexes[node] = 0;
  return { ...dependencies.digraph(), origin: nodes.map((node) => graph.origin[node]!) };
}

/**
 * Builds a graph whose walks never have two consecutive rw steps. Node 2n + 1 is node n reached by
 * an rw step, and node 2n is node n reached by any other step. Its cycles are the closed walks that
 * snapshot isolation forbids (Cerone and Gotsman, J. ACM 2018, theorem 10).
 */
export function excludeAdjacentRw(graph: Digraph): Digraph {
  const walks = new Dependencies(2 * graph.size);
  graph.source.forEach((from, edge) => {
    const kind = graph.kind[edge]!;
    const to = 2 * graph.target[edge]!;
    const [key, at] = [graph.key[edge]!, graph.at[edge]!];
    if (kind === rw) walks.add(2 * from, to + 1, kind, key, at);
    else {
      walks.add(2 * from, to, kind, key, at);
      walks.add(2 * from + 1, kind === through ? to + 1 : to, kind, key, at);
    }
  });
  const origin = createRange(2 * graph.size).map((node) => graph.origin[node >> 1]!);
  return { ...walks.digraph(), origin };
}
