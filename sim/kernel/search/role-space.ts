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

/** Returns the state reached from `row` once all messages and writes have completed. */
function runToQuiescence(row: Int32Array, expand: StateSpace["expand"]): Int32Array {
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
  /** Whether messages between two roles arrive in the order sent or in any order. */
  readonly order: "sent" | "any";
}

/**
 * A row is one global state, encoded as integers (see `Layout`). Its `crashes`, `losses` and
 * `firings` count how many more are allowed. The environment makes external requests ("ask") and
 * checks each step, and its own state is called its memory.
 */
export class RoleSpace<Memory extends object> implements StateSpace {
  readonly width: number;
  readonly initial: Int32Array;
  /** The first check that failed while the roles started. */
  failureAtStart: string | undefined;
  private readonly delayBound: DelayBound | undefined;
  private readonly roleCount: number;
  private readonly environment: Environment<Memory>;
  private readonly inOrder: boolean;
  private readonly rows: Rows;
  private readonly environmentStates: EnvironmentStates<Memory>;
  private readonly step: TriedStep;
  private readonly reachedMarks = new Set<string>();
  private visit: Visit = () => {};

  constructor({ players, environment, bounds, order }: RoleSpaceOptions<Memory>) {
    this.roleCount = players.length;
    this.environment = environment;
    this.inOrder = order === "sent";
    this.rows = new Rows(players, this.inOrder);
    this.environmentStates = new EnvironmentStates(environment, this.rows.local.askings);
    this.step = new TriedStep(this.rows);
    this.width = this.rows.layout.width;
    const started = this.startAllRoles(players, bounds);
    this.initial =
      this.failureAtStart === undefined
        ? runToQuiescence(started, (...args) => this.expand(...args))
        : started;
    if (bounds.delays !== undefined) {
      this.delayBound = new DelayBound(this.rows);
      this.initial = this.delayBound.extend(this.initial, bounds.delays);
      this.width = this.initial.length;
    }
    this.reachedMarks.clear();
  }

  /** The number of distinct states of individual roles seen so far. */
  get localStates(): number {
    return this.rows.local.states.count;
  }

  /** The coverage marks reached during the search, in alphabetical order. */
  get marks(): readonly string[] {
    return [...this.reachedMarks].sort((one, other) => (one < other ? -1 : 1));
  }

  expand(row: Int32Array, next: Int32Array, visit: Visit): void {
    const { layout } = this.rows;
    this.step.row = row;
    this.step.next = next;
    this.visit = visit;
    this.delayBound?.enter(row);
    for (let roleIndex = 0; roleIndex < this.roleCount; roleIndex++) {
      if (row[layout.state(roleIndex)] === downStateId) {
        this.start(roleIndex, true);
        continue;
      }
      this.deliver(roleIndex);
      this.flush(roleIndex);
      if (row[Layout.firings]! > 0) this.fire(roleIndex);
      if (row[Layout.crashes]! > 0) this.crash(roleIndex);
    }
    this.tryExternalRequests();
  }

  /** Replays a path of choices and calls `show` for each step. */
  retrace(choices: readonly number[], show: (choice: Choice, step: SearchStep) => void): void {
    let row: Int32Array = this.initial;
    for (const expectedChoice of choices) {
      const next = new Int32Array(this.width);
      let successor: Int32Array | undefined;
      this.expand(row, next, (choice) => {
        if (choice !== expectedChoice || successor !== undefined) return;
        successor = Int32Array.from(next);
        show(decodeChoice(choice), this.step);
      });
      if (successor === undefined)
        throw new InvariantViolation(
          `cannot replay the path: step ${expectedChoice} is not available in this state`,
        );
      row = successor;
    }
  }

  /** Starts every role and returns the resulting row. */
  private startAllRoles(players: readonly PlayerWithDisk[], bounds: Bounds): Int32Array {
    const row = this.rows.blank(players, bounds);
    row[Layout.memory] = this.environmentStates.numberOf(this.environment.initial);
    const next = new Int32Array(this.width);
    this.step.row = row;
    this.step.next = next;
    this.visit = (_, violation) => {
      this.failureAtStart ??= violation;
      row.set(next);
    };
    for (let roleIndex = 0; roleIndex < this.roleCount; roleIndex++) this.start(roleIndex, false);
    return row;
  }

  /** Tries delivering, and losing, each message that can reach this role next. */
  private deliver(roleIndex: number): void {
    const { step, rows } = this;
    for (let from = 0; from < this.roleCount; from++) {
      const link = rows.layout.link(from, roleIndex);
      const queueId = step.row[link]!;
      // List ID 0 is the empty list.
      if (queueId === 0) continue;
      const queue = rows.lists.items(queueId);
      const deliverableCount = this.inOrder ? 1 : queue.length;
      for (let itemIndex = 0; itemIndex < deliverableCount; itemIndex++) {
        const message = queue[itemIndex]!;
        // Skip a repeat of an identical message, which would lead to the same states.
        if (queue.indexOf(message) < itemIndex) continue;
        const remainingMessages = rows.lists.without(queueId, itemIndex);
        const outcomes = this.getOutcomes("message", roleIndex, message, from);
        for (let outcomeIndex = 0; outcomeIndex < outcomes.length; outcomeIndex++) {
          step.begin("deliver", roleIndex, from, itemIndex);
          step.next[link] = remainingMessages;
          this.finish(outcomes[outcomeIndex]!, outcomeIndex);
        }
        if (step.row[Layout.losses]! === 0) continue;
        step.begin("lose", roleIndex, from, itemIndex);
        step.next[Layout.losses]! -= 1;
        step.next[link] = remainingMessages;
        if (this.chargeDelays()) this.reportTransition(undefined);
      }
    }
  }

  /** Tries completing the role's oldest unflushed write. */
  private flush(roleIndex: number): void {
    const { step, rows } = this;
    const [oldestWrite] = rows.lists.items(step.row[rows.layout.writes(roleIndex)]!);
    if (oldestWrite === undefined) return;
    // A write is encoded as 2 * record ID, plus 1 for a checkpoint.
    const outcomes = this.getOutcomes("persisted", roleIndex, oldestWrite >> 1);
    for (let outcomeIndex = 0; outcomeIndex < outcomes.length; outcomeIndex++) {
      step.begin("flush", roleIndex);
      rows.flush(step.next, roleIndex);
      this.finish(outcomes[outcomeIndex]!, outcomeIndex);
    }
  }

  /** Tries firing each of the role's timers. */
  private fire(roleIndex: number): void {
    const { step, rows } = this;
    const timers = step.row[rows.layout.timers(roleIndex)]!;
    const armedTimers = rows.timers.of(timers);
    for (let itemIndex = 0; itemIndex < armedTimers.length; itemIndex++) {
      const { timer, due } = armedTimers[itemIndex]!;
      const now = Math.max(step.row[Layout.now]!, due) as LocalTime;
      const outcomes = this.getOutcomes("timer", roleIndex, rows.local.timers.of(timer), 0, now);
      for (let outcomeIndex = 0; outcomeIndex < outcomes.length; outcomeIndex++) {
        step.begin("fire", roleIndex, 0, itemIndex);
        step.next[Layout.now] = now;
        step.next[Layout.firings]! -= 1;
        step.next[rows.layout.timers(roleIndex)] = rows.timers.without(timers, itemIndex);
        this.finish(outcomes[outcomeIndex]!, outcomeIndex);
      }
    }
  }

  /** Tries a crash with each possible number of surviving unflushed writes. */
  private crash(roleIndex: number): void {
    const { step, rows } = this;
    const unflushedCount = rows.lists.items(step.row[rows.layout.writes(roleIndex)]!).length;
    for (let survivorCount = 0; survivorCount <= unflushedCount; survivorCount++) {
      step.begin("crash", roleIndex, 0, survivorCount);
      step.next[Layout.crashes]! -= 1;
      rows.crash(step.next, roleIndex, survivorCount);
      if (this.chargeDelays()) this.reportTransition(undefined);
    }
  }

  private start(roleIndex: number, restarted: boolean): void {
    const { step, rows } = this;
    const at = step.row[Layout.now]! as LocalTime;
    const outcomes = rows.local.start(
      roleIndex,
      rows.recordsOf(step.row, roleIndex),
      restarted,
      at,
    );
    for (let outcomeIndex = 0; outcomeIndex < outcomes.length; outcomeIndex++) {
      step.begin("restart", roleIndex);
      this.finish(outcomes[outcomeIndex]!, outcomeIndex);
    }
  }

  /** Tries each external request that the environment allows in this state. */
  private tryExternalRequests(): void {
    const { step, rows } = this;
    const availableRequests = this.environmentStates.askableWith(step.row[Layout.memory]!);
    for (let itemIndex = 0; itemIndex < availableRequests.length; itemIndex++) {
      const { to, what: requestId } = availableRequests[itemIndex]!;
      if (step.row[rows.layout.state(to)] === downStateId) continue;
      const outcomes = this.getOutcomes("asked", to, requestId);
      for (let outcomeIndex = 0; outcomeIndex < outcomes.length; outcomeIndex++) {
        step.begin("ask", to, 0, itemIndex);
        this.finish(outcomes[outcomeIndex]!, outcomeIndex);
      }
    }
  }

  /**
   * Returns the possible outcomes of an event at a role. `contentId` identifies the message,
   * request, timer or record.
   */
  private getOutcomes(
    kind: EncodedEvent["kind"],
    roleIndex: number,
    contentId: number,
    from = 0,
    at = this.step.row[Layout.now]! as LocalTime,
  ): readonly Outcome[] {
    const { happening: event, row } = this.step;
    event.kind = kind;
    event.what = contentId;
    event.from = from;
    event.at = at;
    return this.rows.local.handle(roleIndex, row[this.rows.layout.state(roleIndex)]!, event);
  }

  /** Applies the role's effects, has the environment check the step, and visits the new state. */
  private finish(outcome: Outcome, outcomeIndex: number): void {
    const { step, rows } = this;
    if (!this.chargeDelays()) return;
    step.choice.way = outcomeIndex;
    step.outcome = outcome;
    for (const mark of outcome.marks) this.reachedMarks.add(mark);
    rows.apply(step.next, step.choice.actor, outcome);
    const { wrong: failedAssertion } = outcome;
    if (failedAssertion !== undefined) return this.reportTransition(failedAssertion);
    const before = this.environmentStates.valueOf(step.row[Layout.memory]!);
    const { memory, wrong: violation } = this.environment.judge(before, step);
    // Without a new memory, the environment has excluded this step from the search.
    if (memory === undefined) return;
    if (memory !== before) step.next[Layout.memory] = this.environmentStates.numberOf(memory);
    this.reportTransition(violation);
  }

  /** Counts the current step against the delay bound. Returns false if the bound rules it out. */
  private chargeDelays(): boolean {
    return this.delayBound?.charge(this.step.choice, this.step.next) ?? true;
  }

  private reportTransition(violation: string | undefined): void {
    this.visit(encodeChoice(this.step.choice), violation);
  }
}
