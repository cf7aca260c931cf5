import type { Components } from "./components.ts";
import type { Digraph } from "./dependency-graph.ts";

/** The transitive closure of an acyclic graph, stored as one row of bits per node. */
export class Closure {
  /** The number of 32-bit words per row. */
  private readonly width: number;
  private readonly rows: Int32Array;

  /**
   * The second argument is the graph's strongly connected components, each of which must be a
   * single node.
   */
  constructor({ size, start, target }: Digraph, { of: componentByNode }: Components) {
    const width = (size + 31) >>> 5;
    const rows = new Int32Array(size * width);
    const order = new Int32Array(size);
    componentByNode.forEach((component, node) => {
      order[component] = node;
    });
    // Components are in reverse topological order, so the rows of a node's successors are complete.
    for (const node of order) {
      for (let edge = start[node]!; edge < start[node + 1]!; edge += 1) {
        const next = target[edge]!;
        for (let word = 0; word < width; word += 1) {
          rows[node * width + word]! |= rows[next * width + word]!;
        }
        rows[node * width + (next >>> 5)]! |= 1 << (next & 31);
      }
    }
    this.width = width;
    this.rows = rows;
  }

  /** Returns the number of 32-bit words that the closure of a graph of this size needs. */
  static wordsOf(size: number): number {
    return size * ((size + 31) >>> 5);
  }

  /** Returns the work of building the closure, in word operations. */
  static countSteps({ size, kind }: Digraph): number {
    return (size + kind.length) * ((size + 31) >>> 5);
  }

  has(from: number, to: number): boolean {
    return ((this.rows[from * this.width + (to >>> 5)]! >>> (to & 31)) & 1) === 1;
  }
}
