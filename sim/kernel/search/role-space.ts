/**
 * The state space of a few roles, each on its own machine. Its transitions are message delivery and
 * loss, write completion, timer expiry, crash, restart and external request.
 *
 * These simplifications keep small configurations finite:
 * - There is one clock, and only timers advance it. A timer that fires moves the clock forward to
 * its earliest deadline, so timers can be late but never early. Messages, writes and crashes occur
 * at these instants, in any order and number.
 * - Crashes, message losses and timer firings are bounded. Time stops once no more timers can fire.
 * - Page reads complete immediately. A crash keeps any prefix of the unflushed records.
 *
 * A handler is called once per combination of state, event and instant, and its outcome is cached,
 * so a million steps need only a few thousand calls. There is no partial-order reduction, because
 * nearly every step sends a message, and no symmetry reduction, because ballots distinguish the
 * replicas. The search cannot find bugs that require clock drift.
 */

import { InvariantViolation } from "../assert.ts";
import type { LocalTime } from "../time.ts";
import { type Choice, decodeChoice, encodeChoice } from "./choice.ts";
import { DelayBound } from "./delay-bound.ts";
import type { Environment, SearchStep } from "./environment.ts";
import { EnvironmentStates } from "./environment-states.ts";
import { Layout } from "./layout.ts";
import { downStateId, type EncodedEvent, type Outcome } from "./local-steps.ts";
import { type Bounds, type PlayerWithDisk, Rows } from "./rows.ts";
import type { StateSpace, Visit } from "./state-space.ts";
import { TriedStep } from "./tried-step.ts";

/** Far more steps than any group of roles needs to quiesce. */
const maxSteps = 10_000;

/**
 * Returns the state reached from `row` after all messages are delivered and all writes are flushed.
 */
export function runToQuiescence(row: Int32Array, expand: StateSpace["expand"]): Int32Array {
  const current = Int32Array.from(row);
  const next = new Int32Array(row.length);
  for (let steps = 0; steps < maxSteps; steps++) {
    let successor: Int32Array | undefined;
    let isViolation = false;
    expand(current, next, (choice, violation) => {
      const { kind } = decodeChoice(choice);
      if (successor !== undefined || (kind !== "deliver" && kind !== "flush")) return;
      successor = Int32Array.from(next);
      isViolation = violation !== undefined;
    });
    // Stop before a step that violates a check, and leave it for the search to report.
    if (successor === undefined || isViolation) return current;
    current.set(successor);
  }
  throw new InvariantViolation(`the roles did not quiesce within ${maxSteps} steps`);
}

export interface RoleSpaceOptions<Memory extends object> {
  readonly players: readonly PlayerWithDisk[];
  readonly environment: Environment<Memory>;
  readonly bounds: Bounds;
  /** Whether messages between two players arrive in the order sent or in any order. */
  readonly order: "sent" | "any";
}

/**
 * A player is one of the searched roles, identified by its index. A row is one global state,
 * encoded as integers (see `Layout`). The environment makes external requests and checks each step,
 * and its own state is called its memory. A `way` is the index of one combination of a handler's
 * random picks.
 */
export class RoleSpace<Memory extends object> implements StateSpace {
  readonly width: number;
  readonly initial: Int32Array;
  /** The first check that failed while the roles started. */
  failureAtStart: string | undefined;
  private readonly delays: DelayBound | undefined;
  private readonly players: number;
  private readonly environment: Environment<Memory>;
  private readonly inOrder: boolean;
  private readonly rows: Rows;
  private readonly memories: EnvironmentStates<Memory>;
  private readonly step: TriedStep;
  private readonly reached = new Set<string>();
  private visit: Visit = () => {};

  constructor({ players, environment, bounds, order }: RoleSpaceOptions<Memory>) {
    this.players = players.length;
    this.environment = environment;
    this.inOrder = order === "sent";
    this.rows = new Rows(players, this.inOrder);
    this.memories = new EnvironmentStates(environment, this.rows.local.askings);
    this.step = new TriedStep(this.rows);
    this.width = this.rows.layout.width;
    const started = this.started(players, bounds);
    this.initial =
      this.failureAtStart === undefined
        ? runToQuiescence(started, (...of) => this.expand(...of))
        : started;
    if (bounds.delays !== undefined) {
      this.delays = new DelayBound(this.rows);
      this.initial = this.delays.extend(this.initial, bounds.delays);
      this.width = this.initial.length;
    }
    this.reached.clear();
  }

  /** The number of distinct states of individual players seen so far. */
  get localStates(): number {
    return this.rows.local.states.count;
  }

  /** The coverage marks reached during the search, in alphabetical order. */
  get marks(): readonly string[] {
    return [...this.reached].sort((one, other) => (one < other ? -1 : 1));
  }

  expand(row: Int32Array, next: Int32Array, visit: Visit): void {
    const { layout } = this.rows;
    this.step.row = row;
    this.step.next = next;
    this.visit = visit;
    this.delays?.enter(row);
    for (let player = 0; player < this.players; player++) {
      if (row[layout.state(player)] === downStateId) {
        this.start(player, true);
        continue;
      }
      this.deliver(player);
      this.flush(player);
      if (row[Layout.firings]! > 0) this.fire(player);
      if (row[Layout.crashes]! > 0) this.crash(player);
    }
    this.ask();
  }

  /** Replays a path of choices and calls `show` for each step. */
  retrace(choices: readonly number[], show: (choice: Choice, step: SearchStep) => void): void {
    let row: Int32Array = this.initial;
    for (const wanted of choices) {
      const next = new Int32Array(this.width);
      let successor: Int32Array | undefined;
      this.expand(row, next, (choice) => {
        if (choice !== wanted || successor !== undefined) return;
        successor = Int32Array.from(next);
        show(decodeChoice(choice), this.step);
      });
      if (successor === undefined)
        throw new InvariantViolation(
          `cannot replay the path: step ${wanted} is not available in this state`,
        );
      row = successor;
    }
  }

  /** Starts every player and returns the resulting row. */
  private started(players: readonly PlayerWithDisk[], bounds: Bounds): Int32Array {
    const row = this.rows.blank(players, bounds);
    row[Layout.memory] = this.memories.numberOf(this.environment.initial);
    const next = new Int32Array(this.width);
    this.step.row = row;
    this.step.next = next;
    this.visit = (_, violation) => {
      this.failureAtStart ??= violation;
      row.set(next);
    };
    for (let player = 0; player < this.players; player++) this.start(player, false);
    return row;
  }

  /** Tries delivering, and losing, each message that can reach this player next. */
  private deliver(player: number): void {
    const { step, rows } = this;
    for (let from = 0; from < this.players; from++) {
      const link = rows.layout.link(from, player);
      const queueId = step.row[link]!;
      // List ID 0 is the empty list.
      if (queueId === 0) continue;
      const queue = rows.lists.items(queueId);
      const deliverableCount = this.inOrder ? 1 : queue.length;
      for (let which = 0; which < deliverableCount; which++) {
        const message = queue[which]!;
        // Skip a repeat of an identical message, which would lead to the same states.
        if (queue.indexOf(message) < which) continue;
        const remainingMessages = rows.lists.without(queueId, which);
        const outcomes = this.handled("message", player, message, from);
        for (let way = 0; way < outcomes.length; way++) {
          step.begin("deliver", player, from, which);
          step.next[link] = remainingMessages;
          this.finish(outcomes[way]!, way);
        }
        if (step.row[Layout.losses]! === 0) continue;
        step.begin("lose", player, from, which);
        step.next[Layout.losses]! -= 1;
        step.next[link] = remainingMessages;
        if (this.chargeDelays()) this.show(undefined);
      }
    }
  }

  /** Tries completing the player's oldest unflushed write. */
  private flush(player: number): void {
    const { step, rows } = this;
    const [oldestWrite] = rows.lists.items(step.row[rows.layout.writes(player)]!);
    if (oldestWrite === undefined) return;
    // A write is encoded as 2 * record ID, plus 1 for a checkpoint.
    const outcomes = this.handled("persisted", player, oldestWrite >> 1);
    for (let way = 0; way < outcomes.length; way++) {
      step.begin("flush", player);
      rows.flush(step.next, player);
      this.finish(outcomes[way]!, way);
    }
  }

  /** Tries firing each of the player's timers. */
  private fire(player: number): void {
    const { step, rows } = this;
    const timers = step.row[rows.layout.timers(player)]!;
    const armed = rows.timers.of(timers);
    for (let which = 0; which < armed.length; which++) {
      const { timer, due } = armed[which]!;
      const now = Math.max(step.row[Layout.now]!, due) as LocalTime;
      const outcomes = this.handled("timer", player, rows.local.timers.of(timer), 0, now);
      for (let way = 0; way < outcomes.length; way++) {
        step.begin("fire", player, 0, which);
        step.next[Layout.now] = now;
        step.next[Layout.firings]! -= 1;
        step.next[rows.layout.timers(player)] = rows.timers.without(timers, which);
        this.finish(outcomes[way]!, way);
      }
    }
  }

  /** Tries a crash with each possible number of surviving unflushed writes. */
  private crash(player: number): void {
    const { step, rows } = this;
    const unflushedCount = rows.lists.items(step.row[rows.layout.writes(player)]!).length;
    for (let kept = 0; kept <= unflushedCount; kept++) {
      step.begin("crash", player, 0, kept);
      step.next[Layout.crashes]! -= 1;
      rows.crash(step.next, player, kept);
      if (this.chargeDelays()) this.show(undefined);
    }
  }

  private start(player: number, restarted: boolean): void {
    const { step, rows } = this;
    const at = step.row[Layout.now]! as LocalTime;
    const outcomes = rows.local.start(player, rows.recordsOf(step.row, player), restarted, at);
    for (let way = 0; way < outcomes.length; way++) {
      step.begin("restart", player);
      this.finish(outcomes[way]!, way);
    }
  }

  /** Tries each external request that the environment allows in this state. */
  private ask(): void {
    const { step, rows } = this;
    const askable = this.memories.askableWith(step.row[Layout.memory]!);
    for (let which = 0; which < askable.length; which++) {
      const { to, what } = askable[which]!;
      if (step.row[rows.layout.state(to)] === downStateId) continue;
      const outcomes = this.handled("asked", to, what);
      for (let way = 0; way < outcomes.length; way++) {
        step.begin("ask", to, 0, which);
        this.finish(outcomes[way]!, way);
      }
    }
  }

  /**
   * Returns the possible outcomes of an event at a player. `what` is the ID of the message,
   * request, timer or record.
   */
  private handled(
    kind: EncodedEvent["kind"],
    player: number,
    what: number,
    from = 0,
    at = this.step.row[Layout.now]! as LocalTime,
  ): readonly Outcome[] {
    const { happening, row } = this.step;
    happening.kind = kind;
    happening.what = what;
    happening.from = from;
    happening.at = at;
    return this.rows.local.handle(player, row[this.rows.layout.state(player)]!, happening);
  }

  /**
   * Applies the role's effects, has the environment check the step, and visits the resulting state.
   */
  private finish(outcome: Outcome, way: number): void {
    const { step, rows } = this;
    if (!this.chargeDelays()) return;
    step.choice.way = way;
    step.outcome = outcome;
    for (const mark of outcome.marks) this.reached.add(mark);
    rows.apply(step.next, step.choice.who, outcome);
    if (outcome.wrong !== undefined) return this.show(outcome.wrong);
    const before = this.memories.valueOf(step.row[Layout.memory]!);
    const { memory, wrong: violation } = this.environment.judge(before, step);
    if (memory === undefined) return;
    if (memory !== before) step.next[Layout.memory] = this.memories.numberOf(memory);
    this.show(violation);
  }

  /** Counts the current step against the delay bound. Returns false if the bound rules it out. */
  private chargeDelays(): boolean {
    return this.delays?.charge(this.step.choice, this.step.next) ?? true;
  }

  /** Reports the current transition to the search. */
  private show(violation: string | undefined): void {
    this.visit(encodeChoice(this.step.choice), violation);
  }
}
