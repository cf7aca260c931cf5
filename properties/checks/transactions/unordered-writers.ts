import { type Dependencies, through } from "./graph/dependency-graph.ts";

/** For fewer members, direct edges are cheaper. */
const minMembersForRelay = 3;

/**
 * Transactions that wrote a key after some version of it, in an unknown order. To keep the graph
 * small, a transaction that precedes all of them gets an edge to a relay instead of one edge to
 * each. A relay is a helper node whose `through` edges lead to the members.
 */
export class UnorderedWriters {
  private readonly graph: Dependencies;
  private readonly key: number;
  private readonly versionPosition: number;
  private readonly members: readonly number[];
  private readonly positions: ReadonlyMap<number, number>;
  /** For each position, a relay to the members up to it, or from it onward. Created on first use. */
  private prefixRelays: number[] | undefined;
  private suffixRelays: number[] | undefined;

  constructor(
    graph: Dependencies,
    key: number,
    versionPosition: number,
    members: readonly number[],
  ) {
    this.graph = graph;
    this.key = key;
    this.versionPosition = versionPosition;
    this.members = members;
    this.positions = new Map(members.map((member, position) => [member, position]));
  }

  /** Orders `transaction` before all members except itself. */
  after(transaction: number, kind: number): void {
    const { members, key, versionPosition, graph } = this;
    if (members.length < minMembersForRelay) {
      for (const member of members) {
        if (member !== transaction) graph.add(transaction, member, kind, key, versionPosition);
      }
      return;
    }
    const position = this.positions.get(transaction);
    this.suffixRelays ??= this.createPrefixRelays(members.toReversed()).reverse();
    if (position === undefined)
      return graph.add(transaction, this.suffixRelays[0]!, kind, key, versionPosition);
    this.prefixRelays ??= this.createPrefixRelays(members);
    if (position > 0)
      graph.add(transaction, this.prefixRelays[position - 1]!, kind, key, versionPosition);
    if (position + 1 < members.length)
      graph.add(transaction, this.suffixRelays[position + 1]!, kind, key, versionPosition);
  }

  private createPrefixRelays(members: readonly number[]): number[] {
    const relays: number[] = [];
    for (const member of members) {
      const relay = this.graph.relay();
      this.graph.add(relay, member, through, this.key, this.versionPosition);
      const before = relays.at(-1);
      if (before !== undefined)
        this.graph.add(relay, before, through, this.key, this.versionPosition);
      relays.push(relay);
    }
    return relays;
  }
}
