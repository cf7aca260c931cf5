import { InvariantViolation } from "../assert.ts";
import type { RandomStream } from "./random.ts";

/**
 * Records random picks and replays them, so that check mode's second execution of an event sees the
 * same values.
 */
export class PickTape {
  private readonly drawn: { readonly count: number; readonly pick: number }[] = [];
  private stream: RandomStream | undefined;
  private played = 0;
  private replaying = false;

  record(stream: RandomStream): void {
    this.stream = stream;
    this.drawn.length = 0;
    this.replaying = false;
  }

  rewind(): void {
    this.played = 0;
    this.replaying = true;
  }

  below(count: number): number {
    if (!this.replaying) {
      const pick = this.stream!.below(count);
      this.drawn.push({ count, pick });
      return pick;
    }
    const next = this.drawn[this.played++];
    if (next?.count === count) return next.pick;
    const first = next === undefined ? "no further pick" : `a pick from ${next.count} values`;
    throw new InvariantViolation(
      `nondeterministic handler: the same event requested ${first} on the first execution and a pick from ${count} values on the second`,
    );
  }
}
