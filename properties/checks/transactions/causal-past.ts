import { toCycleStep } from "./explanations.ts";
import type { Footprints, MissedVersion } from "./footprints.ts";
import { findMissedWrite } from "./fractured-reads.ts";
import type { CycleSearch } from "./graph/cycles.ts";
import { type Digraph, process, wr } from "./graph/dependency-graph.ts";

/**
 * Finds the first reader that missed a write in its causal past, within the search budget
 * (`search.allowance`). `part` is one component of the dependency graph, and its `origin` maps its
 * nodes to transaction numbers. `footprints` lists the versions that each transaction read and
 * wrote.
 */
export function findCausalViolation(
  part: Digraph,
  footprints: Footprints,
  search: CycleSearch,
): MissedVersion | undefined {
  const past = new CausalPast(part, search);
  for (let reader = 0; reader < part.size; reader += 1) {
    if (search.allowance.steps <= 0) return undefined;
    if (!footprints.reads.has(part.origin[reader]!)) continue;
    const missed = past.missedBy(reader, footprints);
    if (missed !== undefined) return missed;
  }
  return undefined;
}

/**
 * Searches a component backward along reads-from edges, and along process edges if session order
 * applies.
 */
class CausalPast {
  private readonly part: Digraph;
  private readonly search: CycleSearch;
  private readonly incoming: readonly (readonly number[])[];
  /**
   * For each node, the last search round that visited it, or 0. Each reader has its own round, so
   * the array never needs clearing.
   */
  private readonly seen: Int32Array;
  private readonly edgeTowardReader: Int32Array;

  constructor(part: Digraph, search: CycleSearch) {
    this.part = part;
    this.search = search;
    this.seen = new Int32Array(part.size);
    this.edgeTowardReader = new Int32Array(part.size);
    const allowed = search.sessions ? wr | process : wr;
    const incoming = Array.from({ length: part.size }, (): number[] => []);
    part.kind.forEach((kind, edge) => {
      if ((kind & allowed) !== 0) incoming[part.target[edge]!]!.push(edge);
    });
    this.incoming = incoming;
  }

  /** Searches the reader's causal past breadth-first for a write that the reader missed. */
  missedBy(reader: number, footprints: Footprints): MissedVersion | undefined {
    const { source, origin } = this.part;
    const round = reader + 1;
    const queue = [reader];
    this.seen[reader] = round;
    for (const node of queue) {
      this.search.allowance.steps -= this.incoming[node]!.length + 1;
      for (const edge of this.incoming[node]!) {
        const before = source[edge]!;
        if (this.seen[before] === round) continue;
        this.seen[before] = round;
        this.edgeTowardReader[before] = edge;
        const writes = footprints.writes.get(origin[before]!);
        const missed = findMissedWrite(origin[reader]!, writes, footprints);
        if (missed !== undefined) return this.buildResult(before, reader, missed);
        queue.push(before);
      }
    }
    return undefined;
  }

  /** Builds the result, including the dependency path from the writer to the reader. */
  private buildResult(
    writer: number,
    reader: number,
    missed: Pick<MissedVersion, "key" | "position">,
  ): MissedVersion {
    const { target, origin } = this.part;
    const path: number[] = [];
    for (let node = writer; node !== reader; node = target[this.edgeTowardReader[node]!]!) {
      path.push(this.edgeTowardReader[node]!);
    }
    return {
      ...missed,
      reader: origin[reader]!,
      writer: origin[writer]!,
      path: path.map((edge) => toCycleStep(this.part, edge, origin[target[edge]!]!, this.search)),
    };
  }
}
