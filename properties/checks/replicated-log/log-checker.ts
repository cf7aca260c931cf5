/** Checks Raft's four safety properties together, because they share the copies of the logs. */

import { sameData } from "../../../sim/kernel/check-mode/plain-data.ts";
import type { RoleView } from "../../../sim/kernel/observer.ts";
import { type AnyLogAccessors, abbreviate, formatData, readLogState } from "./log-accessors.ts";
import { type ObservedEntry, ObservedNode } from "./observed-node.ts";

export interface PropertyProgress {
  readonly counters: (() => void)[];
  violation: string | undefined;
}

interface Commit {
  readonly entry: ObservedEntry;
  /** The first node that committed the entry. */
  readonly address: string;
  /** That node's term at the time, which is at least the term in which the entry was committed. */
  readonly term: number;
}

interface Group {
  readonly name: string | number | undefined;
  /** The prefix of every violation message about the group. */
  readonly prefix: string;
  readonly nodes: Set<ObservedNode>;
  readonly leaderByTerm: Map<number, string>;
  /** By index. An entry that was compacted in the step that committed it is missing. */
  readonly commits: Map<number, Commit>;
  highestCommit: number;
}

interface Member {
  readonly group: Group;
  readonly node: ObservedNode;
}

type NodeView = RoleView<unknown, unknown>;

const createProgress = (): PropertyProgress => ({ counters: [], violation: undefined });

export class LogChecker {
  readonly electionSafety = createProgress();
  readonly logMatching = createProgress();
  readonly leaderCompleteness = createProgress();
  readonly stateMachineSafety = createProgress();
  /** The number of calls of `checkStep`. */
  steps = 0;
  private readonly accessors: AnyLogAccessors;
  private readonly groups = new Map<Group["name"], Group>();
  private readonly members = new Map<NodeView, Member>();

  constructor(accessors: AnyLogAccessors) {
    this.accessors = accessors;
  }

  checkStep(view: NodeView): void {
    this.steps += 1;
    if (view.up) this.checkNode(view, false);
  }

  /** Finds changes to old committed entries that no step has compared yet. */
  checkWholeLogs(): void {
    for (const { node } of this.members.values())
      if (node.isRunning) this.checkNode(node.view, true);
  }

  private checkNode(view: NodeView, isLastUpdate: boolean): void {
    const state = readLogState(this.accessors, view);
    if (state === undefined) return;
    const { group, node } = this.findMember(view, state.group);
    const isNewLeader = state.isLeader && !(node.isLeader && node.term === state.term);
    const oldCommitIndex = node.commitIndex;
    const changedFrom = node.update(state, this.accessors, isLastUpdate || isNewLeader);
    if (isNewLeader) this.checkElection(group, node);
    if (changedFrom <= node.lastIndex && this.accessors.entryTerm !== false) {
      for (const peer of group.nodes)
        if (peer !== node && peer.isRunning) this.compareLogs(group, node, peer, changedFrom);
    }
    if (node.isLeader) {
      const from = isNewLeader ? node.firstIndex : changedFrom;
      for (let index = from; index <= group.highestCommit; index += 1)
        this.checkLeaderHas(group, node, index);
    }
    const from = Math.max(node.firstIndex, Math.min(changedFrom, oldCommitIndex + 1));
    for (let index = from; index <= node.commitIndex; index += 1)
      this.checkCommit(group, node, index);
  }

  /** A node that restarts or changes groups gets a new copy, so its whole log is checked again. */
  private findMember(view: NodeView, groupName: Group["name"]): Member {
    const known = this.members.get(view);
    if (known?.node.isRunning && known.group.name === groupName) return known;
    known?.group.nodes.delete(known.node);
    const group = this.groups.get(groupName) ?? this.addGroup(groupName);
    const member = { group, node: new ObservedNode(view) };
    group.nodes.add(member.node);
    this.members.set(view, member);
    return member;
  }

  private addGroup(name: Group["name"]): Group {
    const group: Group = {
      name,
      prefix: name === undefined ? "" : `in group ${name}, `,
      nodes: new Set(),
      leaderByTerm: new Map(),
      commits: new Map(),
      highestCommit: 0,
    };
    this.groups.set(name, group);
    return group;
  }

  private checkElection({ leaderByTerm, prefix }: Group, { term, view }: ObservedNode): void {
    for (const count of this.electionSafety.counters) count();
    const leader = leaderByTerm.get(term) ?? view.address;
    leaderByTerm.set(term, leader);
    if (leader !== view.address)
      this.electionSafety.violation ??= `${prefix}${leader} and ${view.address} were both elected leader of term ${term}`;
  }

  /** Equal terms must imply equal entries and equal previous terms. Induction gives the rest. */
  private compareLogs(group: Group, node: ObservedNode, peer: ObservedNode, from: number): void {
    const last = Math.min(node.lastIndex, peer.lastIndex);
    for (let index = Math.max(from, peer.firstIndex); index <= last; index += 1) {
      const { term } = node.getEntry(index)!;
      if (term !== peer.getEntry(index)!.term) continue;
      for (const count of this.logMatching.counters) count();
      for (let compared = index; compared >= index - 1; compared -= 1) {
        const [one, other] = [node.getEntry(compared), peer.getEntry(compared)];
        if (one === undefined || other === undefined || isSameEntry(one, other)) continue;
        const [name, peerName] = [node.view.address, peer.view.address];
        this.logMatching.violation ??= `${group.prefix}${name} and ${peerName} both have an entry of term ${term} at index ${index}, but their logs differ at index ${compared}: ${name} has ${describeEntry(one)}, and ${peerName} has ${describeEntry(other)}`;
      }
    }
  }

  private checkLeaderHas(group: Group, leader: ObservedNode, index: number): void {
    const commit = group.commits.get(index);
    if (commit === undefined || commit.term >= leader.term || index < leader.firstIndex) return;
    for (const count of this.leaderCompleteness.counters) count();
    const entry = leader.getEntry(index);
    if (entry !== undefined && isSameEntry(entry, commit.entry)) return;
    this.leaderCompleteness.violation ??= `${group.prefix}${leader.view.address} is the leader of term ${leader.term}, but lacks the entry at index ${index} that ${commit.address} committed in term ${commit.term}, ${describeEntry(commit.entry)}: ${
      entry === undefined
        ? `its log ends at index ${leader.lastIndex}`
        : `it has ${describeEntry(entry)}`
    }`;
  }

  private checkCommit(group: Group, node: ObservedNode, index: number): void {
    for (const count of this.stateMachineSafety.counters) count();
    const entry = node.getEntry(index)!;
    const { address } = node.view;
    const earlier = group.commits.get(index);
    if (earlier !== undefined) {
      if (isSameEntry(entry, earlier.entry)) return;
      this.stateMachineSafety.violation ??= `${group.prefix}two different entries were committed at index ${index}: ${earlier.address} committed ${describeEntry(earlier.entry)}, and later ${address} committed ${describeEntry(entry)}`;
      return;
    }
    group.commits.set(index, { entry, address, term: node.term });
    group.highestCommit = Math.max(group.highestCommit, index);
    // A deposed leader can still commit after its successor was elected.
    for (const peer of group.nodes)
      if (peer.isLeader && peer.isRunning) this.checkLeaderHas(group, peer, index);
  }
}

const isSameEntry = (one: ObservedEntry, other: ObservedEntry): boolean =>
  one.term === other.term &&
  (sameData(one.content, other.content) || formatData(one.content) === formatData(other.content));

function describeEntry({ content, term }: ObservedEntry): string {
  const text = abbreviate(content);
  return term === undefined || text.includes(`term: ${term}`) ? text : `${text} of term ${term}`;
}
