import type { Observer } from "../../sim/kernel/observer.ts";
import type { Address, AnyMessage } from "../../sim/kernel/role.ts";
import type { CallResult } from "./caller.ts";

export type CallCallback = (result: CallResult) => void;

/**
 * Tracks the pending calls of programs outside the simulation. Their callbacks run between events,
 * because the program's code is not part of any event.
 */
export class PendingCalls {
  readonly observer: Observer = {
    onNote: (_from, fact) => {
      if (!isCallResult(fact)) return;
      if (fact.response !== undefined) this.answers[fact.response.kind] += 1;
      const then = this.take(fact.call);
      if (then !== undefined) this.answered.push(() => then(fact));
    },
  };
  /** The number of responses of each kind. */
  readonly answers = { done: 0, rejected: 0, failed: 0 };
  private count = 0;
  /** The pending calls by number. `of` is the caller's address, and `then` is the callback. */
  private readonly waiting = new Map<
    number,
    { readonly of: Address; readonly then: CallCallback }
  >();
  /** The callbacks that are ready to run. */
  private answered: (() => void)[] = [];

  get size(): number {
    return this.waiting.size;
  }

  /** True if any callback is ready to run. */
  get areAnswered(): boolean {
    return this.answered.length > 0;
  }

  /** Queues another callback to run before simulated time advances. */
  tell(callback: () => void): void {
    this.answered.push(callback);
  }

  /** Runs the callbacks that are ready. */
  hand(): true {
    const { answered } = this;
    this.answered = [];
    for (const then of answered) then();
    return true;
  }

  add(of: Address, then: CallCallback): number {
    this.count += 1;
    this.waiting.set(this.count, { of, then });
    return this.count;
  }

  /** Removes a pending call and returns its callback. */
  take(call: number): CallCallback | undefined {
    const then = this.waiting.get(call)?.then;
    this.waiting.delete(call);
    return then;
  }

  /** Drops all pending calls of one caller. */
  forget(of: Address): void {
    for (const [call, each] of this.waiting) if (each.of === of) this.waiting.delete(call);
  }
}

const isCallResult = (fact: AnyMessage): fact is CallResult => fact.kind === "told";
