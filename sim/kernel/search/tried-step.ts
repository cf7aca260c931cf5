import type { AnyMessage, Effect, Event } from "../role.ts";
import type { LocalTime } from "../time.ts";
import type { Choice } from "./choice.ts";
import type { SearchStep } from "./environment.ts";
import { Layout } from "./layout.ts";
import type { EncodedEvent, Outcome } from "./local-steps.ts";
import type { Rows } from "./rows.ts";

/**
 * The step that the search is currently trying. One object is reused for the whole search, so do
 * not retain it.
 */
export class TriedStep implements SearchStep {
  /** Identifies the transition. */
  readonly choice = { kind: "flush" as Choice["kind"], actor: 0, from: 0, which: 0, way: 0 };
  /** The event being handled, in encoded form. */
  readonly happening: EncodedEvent = { kind: "timer", what: 0, from: 0, at: 0 as LocalTime };
  /** Undefined for a message loss or a crash. */
  outcome: Outcome | undefined;
  /** The encoded state before the step. */
  row: Int32Array = new Int32Array(0);
  /** The encoded state after the step. */
  next: Int32Array = new Int32Array(0);
  private readonly rows: Rows;

  constructor(rows: Rows) {
    this.rows = rows;
  }

  /** Starts a new transition from the current row. */
  begin(kind: Choice["kind"], roleIndex: number, from = 0, itemIndex = 0): void {
    const { choice } = this;
    choice.kind = kind;
    choice.actor = roleIndex;
    choice.from = from;
    choice.which = itemIndex;
    choice.way = 0;
    this.outcome = undefined;
    this.next.set(this.row);
  }

  get actor(): number {
    return this.choice.actor;
  }

  get event(): Event<AnyMessage, unknown> | undefined {
    if (this.choice.kind === "crash" || this.choice.kind === "restart") return undefined;
    return this.rows.local.eventOf(this.happening);
  }

  get effects(): readonly Effect<AnyMessage, unknown>[] {
    return this.outcome?.effects ?? [];
  }

  get now(): LocalTime {
    return this.next[Layout.now]! as LocalTime;
  }

  /** The index of the external request that caused this step, or -1 if none did. */
  get requestIndex(): number {
    return this.choice.kind === "ask" ? this.choice.which : -1;
  }

  /** The role's state before the step. */
  get before(): unknown {
    return this.rows.stateOf(this.row, this.choice.actor);
  }

  stateOf(roleIndex: number): unknown {
    return this.rows.stateOf(this.next, roleIndex);
  }

  diskOf(roleIndex: number): readonly unknown[] {
    return this.rows.recordsOf(this.next, roleIndex);
  }
}
