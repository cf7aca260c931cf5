import type { RoleView } from "../../../sim/kernel/observer.ts";
import { type AnyLogAccessors, type LogState, readEntryTerm } from "./log-accessors.ts";

export interface ObservedEntry {
  /** The protocol's own object. Entries are immutable, so the same object means no change. */
  readonly source: unknown;
  readonly term: number | undefined;
  readonly content: unknown;
}

/**
 * A correct protocol never changes a committed entry, so each step compares only this many of them
 * by identity. The whole log is compared as often as the same average cost allows.
 */
const committedEntriesPerStep = 32;

/** The checker's copy of one node's log, from one start of the node until it stops. */
export class ObservedNode {
  readonly view: RoleView<unknown, unknown>;
  private readonly starts: number;
  term = 0;
  isLeader = false;
  firstIndex = 1;
  /** At most `lastIndex`, although a node may know of commits whose entries it lacks. */
  commitIndex = 0;
  private entries: ObservedEntry[] = [];
  private stepsSinceFullScan = 0;

  constructor(view: RoleView<unknown, unknown>) {
    this.view = view;
    this.starts = view.starts;
  }

  get lastIndex(): number {
    return this.firstIndex + this.entries.length - 1;
  }

  /** A node that is down may have lost the unflushed part of this copy. */
  get isRunning(): boolean {
    return this.view.up && this.view.starts === this.starts;
  }

  getEntry(index: number): ObservedEntry | undefined {
    return index < this.firstIndex ? undefined : this.entries[index - this.firstIndex];
  }

  /** Copies the node's state. Returns the lowest index whose entry has changed, or Infinity. */
  update(state: LogState, accessors: AnyLogAccessors, needsFullScan: boolean): number {
    const { log, firstIndex } = state;
    if (firstIndex > this.firstIndex) this.entries.splice(0, firstIndex - this.firstIndex);
    if (firstIndex < this.firstIndex) this.entries = [];
    this.firstIndex = firstIndex;
    const { entries } = this;
    const shared = Math.min(entries.length, log.length);
    let offset = this.chooseScanStart(shared, needsFullScan);
    // Move back to an unchanged entry, and then forward to the first changed one.
    while (offset > 0 && entries[offset]!.source !== log[offset]) offset -= 1;
    while (offset < shared && entries[offset]!.source === log[offset]) offset += 1;
    const hasChanged = offset < entries.length || offset < log.length;
    if (hasChanged) entries.length = offset;
    while (entries.length < log.length) {
      const source = log[entries.length];
      const term = readEntryTerm(accessors, source, this.view.address);
      const content = accessors.entryContent ? accessors.entryContent(source) : source;
      entries.push({ source, term, content });
    }
    this.term = state.term;
    this.isLeader = state.isLeader;
    this.commitIndex = Math.min(state.commitIndex, this.lastIndex);
    return hasChanged ? firstIndex + offset : Number.POSITIVE_INFINITY;
  }

  private chooseScanStart(shared: number, needsFullScan: boolean): number {
    this.stepsSinceFullScan += 1;
    const committed = Math.min(shared, this.commitIndex - this.firstIndex + 1);
    if (!needsFullScan && this.stepsSinceFullScan * committedEntriesPerStep < committed)
      return committed - committedEntriesPerStep;
    this.stepsSinceFullScan = 0;
    return 0;
  }
}
