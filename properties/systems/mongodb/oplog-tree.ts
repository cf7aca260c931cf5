/**
 * Every entry that a primary of a replica set has written. The entries form a tree, because each
 * term branches off an entry of an earlier term. Checks use the tree to compute the documents as of
 * any entry. An entry is identified by its optime, a number that sorts by term and then by position.
 * Consecutive entries of a term have consecutive optimes.
 */

import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import type { Change } from "../../../sim/systems/mongodb/documents.ts";
import type { Entry } from "../../../sim/systems/mongodb/entry.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import type { RoleView, World } from "../../contracts/property.ts";
import { getOpTimePosition, getOpTimeTerm, getReplicaSetName, toOpTime } from "./entry-times.ts";

interface Branch {
  /** The entry before the first entry of this term. */
  readonly parent: number;
  /** The position of the first entry of this term. */
  readonly first: number;
  readonly entries: Entry[];
}

interface DocumentVersion {
  readonly at: number;
  readonly change: Change;
  /** When it was written, which orders the writes of different shards. */
  readonly now: number;
}

export class OplogTree {
  private readonly branches = new Map<number, Branch>();
  private readonly versions = new Map<string, DocumentVersion[]>();
  private readonly lastSeen = new Map<string, { readonly last: number; readonly starts: number }>();
  /** For each restart, the end of the member's oplog before and after the crash. */
  private readonly lostTails: {
    readonly endAfterCrash: number;
    readonly endBeforeCrash: number;
  }[] = [];

  /** The initial documents are at position 1 of term 0, from which the first term branches off. */
  constructor(initialDocuments: readonly Change[] = []) {
    for (const change of initialDocuments)
      this.versions.set(change.key, [{ at: 1, change, now: 0 }]);
  }

  /**
   * Records what a restarted member lost. With majorityJournaled off, members acknowledge entries
   * that a crash can take from them. `starts` counts the member's starts.
   */
  recordCrashes({ address, starts, state: { last } }: RoleView<MemberState, unknown>): void {
    const before = this.lastSeen.get(address);
    if (before !== undefined && before.starts < starts)
      this.lostTails.push({ endAfterCrash: last, endBeforeCrash: before.last });
    this.lastSeen.set(address, { last, starts });
  }

  /** Whether an oplog that ends at `last` lacks a committed entry, and no crash before journaling excuses it. */
  lacksDurable(last: number, opTime: number): boolean {
    if (this.contains(last, opTime)) return false;
    const wasLostInCrash = this.lostTails.some(
      ({ endAfterCrash, endBeforeCrash }) =>
        this.contains(endBeforeCrash, opTime) && !this.contains(endAfterCrash, opTime),
    );
    return !wasLostInCrash;
  }

  /** Adds the entries that a primary has written since the last call. */
  record(
    { last, terms, log, primaryState, term: ownTerm }: Readonly<MemberState>,
    now: number,
  ): void {
    const term = getOpTimeTerm(last);
    let branch = this.branches.get(term);
    // A known term is followed in any role, because a primary can write and step down in one step.
    if (branch === undefined) {
      if (primaryState === undefined || term !== ownTerm) return;
      const { first } = terms.at(-1)!;
      const parent = { term: terms.at(-2)?.term ?? 0, lsn: first - 1 };
      branch = { parent: toOpTime(parent as Entry), first, entries: [] };
      this.branches.set(term, branch);
    }
    for (;;) {
      const entry = recordAt(log, branch.first + branch.entries.length);
      if (entry === undefined) return;
      branch.entries.push(entry);
      for (const change of entry.changes) {
        const versions = this.versions.get(change.key) ?? [];
        this.versions.set(change.key, versions);
        versions.push({ at: toOpTime(entry), change, now });
      }
    }
  }

  entryAt(opTime: number): Entry | undefined {
    const branch = this.branches.get(getOpTimeTerm(opTime));
    return branch?.entries[getOpTimePosition(opTime) - branch.first];
  }

  /** The entry before this one, or 0. */
  previous(opTime: number): number {
    const parent = this.branches.get(getOpTimeTerm(opTime))?.parent;
    if (parent === undefined || parent >= opTime) return 0;
    return getOpTimePosition(opTime) > getOpTimePosition(parent) + 1 ? opTime - 1 : parent;
  }

  /** Whether an oplog that ends at `last` contains the entry `opTime`. */
  contains(last: number, opTime: number): boolean {
    let end = last;
    while (getOpTimeTerm(end) > getOpTimeTerm(opTime)) {
      const parent = this.branches.get(getOpTimeTerm(end))?.parent ?? 0;
      end = parent < end ? parent : 0;
    }
    return opTime <= end;
  }

  /** The last write to a document in an oplog that ends at `last`. */
  read(key: string, last: number): DocumentVersion | undefined {
    const versions = this.versions.get(key);
    if (versions === undefined) return undefined;
    for (let index = versions.length - 1; index >= 0; index -= 1) {
      const version = versions[index]!;
      if (version.at <= last && this.contains(last, version.at)) return version;
    }
    return undefined;
  }

  listWrites(key: string, last: number): readonly DocumentVersion[] {
    return this.versions.get(key)?.filter(({ at }) => this.contains(last, at)) ?? [];
  }

  keys(): Iterable<string> {
    return this.versions.keys();
  }
}

type TreeUpdater = (member: RoleView<MemberState, unknown>) => OplogTree;

/** The invariants of one run share their trees. */
const updatersByRun = new WeakMap<World, TreeUpdater>();

/** Returns a function to call after each step of a member. It returns the updated tree of the member's set. */
export function trackOplogs(world: World): TreeUpdater {
  const updater = updatersByRun.get(world) ?? createTreeUpdater(world);
  updatersByRun.set(world, updater);
  return updater;
}

/** A caller of `trackOplogs` must update the tree whenever one of these state fields changes. */
export const oplogFields = ["last", "primaryState", "term"] as const;

function createTreeUpdater(world: World): TreeUpdater {
  const trees = new Map<string, OplogTree>();
  // The last lookup is cached, because every invariant requests the same tree in turn.
  let lastSetup: MemberState["setup"] | undefined;
  let tree: OplogTree | undefined;
  return (member) => {
    const { state } = member;
    if (tree === undefined || state.setup !== lastSetup) {
      lastSetup = state.setup;
      tree = trees.get(getReplicaSetName(state));
      if (tree === undefined)
        trees.set(getReplicaSetName(state), (tree = new OplogTree(state.setup.initialDocuments)));
    }
    tree.record(state, world.now);
    if (!state.setup.config.majorityJournaled) tree.recordCrashes(member);
    return tree;
  };
}
