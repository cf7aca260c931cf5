import { BitWindow } from "../linearizability/bit-window.ts";
import type { RemainingBudget } from "../linearizability/budget.ts";
import { RecordSet } from "../linearizability/record-set.ts";
import { zobrist } from "../linearizability/zobrist.ts";
import type { EventPlan } from "./event-plan.ts";
import { EventState } from "./event-state.ts";
import type { SaturatedOrder } from "./saturation.ts";

/**
 * Searches for a total order of events in which every read observes the latest write of its key.
 * The search is depth-first and tries events in the given order. What remains possible depends only
 * on the set of events ordered so far, so no set is explored twice.
 */
export class OrderSearch {
  private readonly state: EventState;
  /** The events in the preferred order. A position is an index into this array. */
  private readonly sequence: Int32Array;

  /**
   * A doubly linked list of the positions of unordered events. The position after the last one is
   * its sentinel.
   */
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly ordered: BitWindow;
  /** The values of `ordered` that the search has already explored. */
  private readonly explored = new RecordSet();
  /** A scratch buffer for copying `ordered` into `explored`. */
  private record = new Int32Array(16);
  /** The Zobrist hash of `ordered`: the XOR of one pseudorandom word per position. */
  private hash = 0;
  /** The positions of the ordered events, in the order chosen. */
  private readonly path: number[] = [];
  /** The number of events, which is also the sentinel position. */
  private readonly end: number;

  constructor(plan: EventPlan, { graph }: SaturatedOrder, order: Int32Array) {
    this.sequence = order;
    this.end = order.length;
    this.state = new EventState(plan, graph);
    this.next = Int32Array.from({ length: this.end + 1 }, (_, position) => position + 1);
    this.next[this.end] = 0;
    this.previous = Int32Array.from({ length: this.end + 1 }, (_, position) => position - 1);
    this.previous[0] = this.end;
    this.ordered = new BitWindow(this.end);
  }

  /**
   * Returns the order, including the graph's auxiliary relay nodes. Returns "none" if no order
   * exists, or "unknown" if the budget of steps or memory words ran out.
   */
  run(budget: RemainingBudget): readonly number[] | "none" | "unknown" {
    let position = this.getFirstUnordered();
    while (this.path.length < this.end) {
      budget.steps -= 1;
      if (budget.steps <= 0 || this.explored.words > budget.words) return "unknown";
      if (position === this.end) {
        const resumePosition = this.backtrack();
        if (resumePosition === undefined) return "none";
        position = resumePosition;
        continue;
      }
      const event = this.sequence[position]!;
      if (!this.state.isPossible(event)) {
        position = this.next[position]!;
        continue;
      }
      this.take(position);
      // An event that neither writes nor reserves a key can always be taken immediately, so the
      // resulting set is not recorded.
      if (this.state.isFree(event) || this.recordIfNew()) position = this.getFirstUnordered();
      else {
        this.undoLast();
        position = this.next[position]!;
      }
    }
    return this.path.map((taken) => this.sequence[taken]!);
  }

  private getFirstUnordered(): number {
    return this.next[this.end]!;
  }

  private take(position: number): void {
    this.path.push(position);
    this.state.take(this.sequence[position]!);
    this.ordered.add(position);
    this.hash ^= zobrist(position);
    this.next[this.previous[position]!] = this.next[position]!;
    this.previous[this.next[position]!] = this.previous[position]!;
  }

  private undoLast(): number {
    const position = this.path.pop()!;
    this.state.putBack(this.sequence[position]!);
    this.ordered.remove(position);
    this.hash ^= zobrist(position);
    this.next[this.previous[position]!] = position;
    this.previous[this.next[position]!] = position;
    return position;
  }

  /** Backtracks to the last step that had alternatives, and returns the next position to try. */
  private backtrack(): number | undefined {
    while (this.path.length > 0) {
      const position = this.undoLast();
      if (!this.state.isFree(this.sequence[position]!)) return this.next[position]!;
    }
    return undefined;
  }

  /** Records the current set of ordered events. Returns false if it was already explored. */
  private recordIfNew(): boolean {
    if (this.ordered.span > this.record.length) this.record = new Int32Array(2 * this.ordered.span);
    const length = this.ordered.copyInto(this.record, 0);
    return this.explored.add(this.record, length, this.hash);
  }
}
