import { type Dependencies, through } from "./graph/dependency-graph.ts";

/**
 * Transactions that wrote a key after some version of it, in an unknown order. To keep the graph
 * small, a transaction that precedes all of them gets an edge to a relay instead of one edge to
 * each. A relay is a helper node whose `through` edges lead to the members.
 */
export class UnorderedWriters {
  private readonly graph: Dependencies;
  private readonly key: number;
  private readonly at: number;
  private readonly members: readonly number[];
  /** Each member's position in `members`. */
  private readonly places: ReadonlyMap<number, number>;
  /**
   * For each position, a relay to the members up to it (`upTo`) and a relay to the members from it
   * onward (`from`).
   */
  private upTo: number[] | undefined;
  private from: number[] | undefined;

  /** `at` is the position of the version that edges to the members refer to, or -1. */
  constructor(graph: Dependencies, key: number, at: number, members: readonly number[]) {
    this.graph = graph;
    this.key = key;
    this.at = at;
    this.members = members;
    this.places = new Map(members.map((member, position) => [member, position]));
  }

  /** Orders `transaction` before all members except itself. */
  after(transaction: number, kind: number): void {
    const { members, key, at, graph } = this;
    if (members.length < 3) {
      for (const member of members) {
        if (member !== transaction) graph.add(transaction, member, kind, key, at);
      }
      return;
    }
    const position = this.places.get(transaction);
    this.from ??= this.relays(members.toReversed()).reverse();
    if (position === undefined) return graph.add(transaction, this.from[0]!, kind, key, at);
    this.upTo ??= this.relays(members);
    if (position > 0) graph.add(transaction, this.upTo[position - 1]!, kind, key, at);
    if (position + 1 < members.length)
      graph.add(transaction, this.from[position + 1]!, kind, key, at);
  }

  /** Creates, for each position, a relay to all members up to that position. */
  private relays(members: readonly number[]): number[] {
    const relays: number[] = [];
    for (const member of members) {
      const relay = this.graph.relay();
      this.graph.add(relay, member, through, this.key, this.at);
      const before = relays.at(-1);
      if (before !== undefined) this.graph.add(relay, before, through, this.key, this.at);
      relays.push(relay);
    }
    return relays;
  }
}
