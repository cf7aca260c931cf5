import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import { type EventPlan, initialStateEvent } from "./event-plan.ts";
import type { Digraph } from "./graph/dependency-graph.ts";

/**
 * The state after a prefix of an event order: the last writer of each key, and which events can
 * come next.
 */
export class EventState {
  private readonly plan: EventPlan;
  private readonly graph: Digraph;
  /** For each event, the number of its predecessors that are not yet ordered. */
  private readonly pendingPredecessors: Int32Array;
  /** For each key, the stack of events that wrote it, with the latest on top. */
  private readonly writerStacks = new Map<number, number[]>();
  /** For each key and writer, the number of readers of that write that are not yet ordered. */
  private readonly pendingReaders = new Map<number, Map<number, number>>();
  /** The keys that a transaction has reserved and has not yet written. */
  private readonly reserved = new Set<number>();

  constructor(plan: EventPlan, graph: Digraph) {
    this.plan = plan;
    this.graph = graph;
    this.pendingPredecessors = new Int32Array(graph.size);
    for (const to of graph.target) this.pendingPredecessors[to]! += 1;
    for (const { reads } of plan.events) {
      for (const { key, from } of reads) this.countReaders(key, from, 1);
    }
  }

  /**
   * True if the event reads the current values and overwrites no value that another event still has
   * to read.
   */
  isPossible(event: number): boolean {
    if (this.pendingPredecessors[event] !== 0) return false;
    const planned = this.plan.events[event];
    // A node without an event is a relay, which only carries ordering constraints.
    if (planned === undefined) return true;
    const { reads, writes, reserves } = planned;
    if (reads.some(({ key, from }) => this.getLastWriter(key) !== from)) return false;
    if (reserves.some((key) => this.reserved.has(key))) return false;
    return writes.every((key) => {
      const remainingReaders = this.pendingReaders.get(key)?.get(this.getLastWriter(key)) ?? 0;
      return remainingReaders === (reads.some((read) => read.key === key) ? 1 : 0);
    });
  }

  /** True if the event neither writes nor reserves a key, so it cannot affect other events. */
  isFree(event: number): boolean {
    const planned = this.plan.events[event];
    return planned === undefined || planned.writes.length + planned.reserves.length === 0;
  }

  /** Appends the event to the order and applies its reads, reservations and writes. */
  take(event: number): void {
    this.adjustSuccessors(event, -1);
    const planned = this.plan.events[event];
    if (planned === undefined) return;
    for (const { key, from } of planned.reads) this.countReaders(key, from, -1);
    for (const key of planned.reserves) this.reserved.add(key);
    for (const key of planned.writes) {
      appendTo(this.writerStacks, key, event);
      this.reserved.delete(key);
    }
  }

  /** Reverts the most recent `take`. */
  putBack(event: number): void {
    this.adjustSuccessors(event, 1);
    const planned = this.plan.events[event];
    if (planned === undefined) return;
    for (const { key, from } of planned.reads) this.countReaders(key, from, 1);
    for (const key of planned.reserves) this.reserved.delete(key);
    for (const key of planned.writes) this.writerStacks.get(key)!.pop();
    if (this.plan.isSnapshot) for (const key of planned.writes) this.reserved.add(key);
  }

  private adjustSuccessors(event: number, change: number): void {
    const { start, target } = this.graph;
    for (let edge = start[event]!; edge < start[event + 1]!; edge += 1) {
      this.pendingPredecessors[target[edge]!]! += change;
    }
  }

  private getLastWriter(key: number): number {
    return this.writerStacks.get(key)?.at(-1) ?? initialStateEvent;
  }

  private countReaders(key: number, from: number, change: number): void {
    let readers = this.pendingReaders.get(key);
    if (readers === undefined) {
      readers = new Map();
      this.pendingReaders.set(key, readers);
    }
    readers.set(from, (readers.get(from) ?? 0) + change);
  }
}
