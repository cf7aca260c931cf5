/**
 * Plays a schedule as a person would with one terminal per transaction. A transaction begins with
 * its first step. While a statement waits for a lock, the later steps of its transaction are held
 * back, and the other transactions continue.
 */

import { type Duration, minutes } from "../../../kernel/time.ts";
import { inKeyOrder } from "../../../parts/items/key-range.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import { type Engine, resolveIsolation } from "../isolation.ts";
import { findBlockingTransactions } from "../locks.ts";
import type { SqlRequest } from "../messages.ts";
import { type Config, configure } from "../settings.ts";
import type { StatementStep, Step } from "./notation.ts";
import type { SingleServer } from "./single-server.ts";
import { startSingleServer } from "./single-server.ts";

export type TableRow = readonly [key: string, value: number];

type Outcome =
  | { readonly status: "waits"; readonly blockers: readonly number[] }
  /** `rows` are the rows that the statement read, or matched and changed. */
  | { readonly status: "done"; readonly rows: readonly TableRow[] }
  | { readonly status: "failed"; readonly error: string };

/** `step` is an index into the schedule. */
export type ScheduleEvent = Outcome & { readonly step: number };

export interface ScheduleResult {
  /** The outcomes in the order in which they happened. A step that waits has a second one. */
  readonly events: readonly ScheduleEvent[];
  /** The committed rows at the end. */
  readonly rows: readonly TableRow[];
  /** The transactions that had not ended when the schedule did. */
  readonly open: readonly number[];
}

export interface PlayOptions {
  readonly engine: Engine;
  readonly isolation: string;
  readonly rows: ReadonlyMap<string, number>;
  readonly config?: Partial<Config>;
  /**
   * If true, only pauses advance the clock. Otherwise, PostgreSQL's deadlock check of each lock
   * wait runs before the next step, as it does when a person types the statements.
   */
  readonly isInstant?: boolean;
}

interface Session {
  /** The ID of the BEGIN request. */
  readonly id: RequestId;
  /** The statement that has no response yet. */
  pending: { readonly request: RequestId; readonly step: number; waits: boolean } | undefined;
}

/** Neither database limits idle transactions by default, and PostgreSQL has no lock timeout. */
const unlimited = minutes(1_000_000);

/** @throws RangeError if the engine has no such isolation level */
export function playSchedule(steps: readonly Step[], options: PlayOptions): ScheduleResult {
  resolveIsolation(options.engine, options.isolation);
  return new Player(steps, options).play();
}

class Player {
  private readonly steps: readonly Step[];
  private readonly options: PlayOptions;
  private readonly config: Config;
  private readonly server: SingleServer;
  private readonly events: ScheduleEvent[] = [];
  /** By transaction number. */
  private readonly sessions = new Map<number, Session>();
  private readonly heldBackSteps: number[] = [];

  constructor(steps: readonly Step[], options: PlayOptions) {
    this.steps = steps;
    this.options = options;
    this.config = configure({
      lockService: "shared",
      idleInTransactionTimeout: unlimited,
      ...(options.engine === "postgresql" && { lockTimeout: unlimited }),
      ...options.config,
      engine: options.engine,
    });
    this.server = startSingleServer(this.config, (response) => this.onResponse(response));
  }

  play(): ScheduleResult {
    const { server, events } = this;
    for (const [key, value] of this.options.rows) {
      const request = server.nextId();
      server.send({ kind: "put", request, key, value, bytes: 0, condition: undefined });
    }
    for (const [index, step] of this.steps.entries()) {
      if ("pause" in step) server.wait(step.pause, () => this.runReadySteps());
      else this.heldBackSteps.push(index);
      this.runReadySteps();
    }
    const rows = [...server.database.rows]
      .flatMap(([key, { value }]): TableRow[] =>
        value === undefined ? [] : [[key, Number(value)]],
      )
      .sort(([one], [other]) => inKeyOrder(one, other));
    const open = this.listTransactionNumbers((id) => server.database.transactions.has(id));
    return { events, rows, open };
  }

  private runReadySteps(): void {
    const isReady = (step: number): boolean =>
      this.sessions.get(this.getStatement(step).transaction)?.pending === undefined;
    for (;;) {
      const next = this.heldBackSteps.findIndex(isReady);
      if (next < 0) return;
      this.runStep(this.heldBackSteps.splice(next, 1)[0]!);
    }
  }

  private runStep(step: number): void {
    const { server, config } = this;
    const { transaction, request: unsent } = this.getStatement(step);
    const session = this.sessions.get(transaction) ?? this.begin(transaction);
    const request = server.nextId();
    // The server does not respond to an abort.
    if (unsent.kind === "abort") this.events.push({ step, status: "done", rows: [] });
    else session.pending = { request, step, waits: false };
    server.send({ ...unsent, request, transaction: session.id } as SqlRequest);
    if (!this.options.isInstant && config.engine === "postgresql" && config.deadlockDetection) {
      while (hasUncheckedWait(server)) server.wait(config.deadlockTimeout as Duration);
    }
    this.reportWait(session);
  }

  private begin(transaction: number): Session {
    const { server, options } = this;
    const session = { id: server.nextId(), pending: undefined };
    this.sessions.set(transaction, session);
    server.send({ kind: "begin", request: session.id, key: "", consistency: options.isolation });
    return session;
  }

  private onResponse(response: Response): void {
    for (const session of this.sessions.values()) {
      if (session.pending?.request !== response.request) continue;
      const { step } = session.pending;
      session.pending = undefined;
      this.events.push({ step, ...toOutcome(this.getStatement(step), response) });
    }
  }

  private reportWait({ id, pending }: Session): void {
    const { transactions, locks } = this.server.database;
    const key = transactions.get(id)?.waiting?.key;
    if (pending === undefined || pending.waits || key === undefined) return;
    pending.waits = true;
    const blockerIds = findBlockingTransactions(locks, id, key);
    const blockers = this.listTransactionNumbers((each) => blockerIds.includes(each));
    this.events.push({ step: pending.step, status: "waits", blockers });
  }

  private listTransactionNumbers(isSelected: (id: RequestId) => boolean): number[] {
    return [...this.sessions].filter(([, { id }]) => isSelected(id)).map(([number]) => number);
  }

  private getStatement(step: number): StatementStep {
    return this.steps[step] as StatementStep;
  }
}

const hasUncheckedWait = ({ database }: SingleServer): boolean =>
  [...database.transactions.values()].some(({ waiting }) => waiting?.isChecked === false);

function toOutcome({ request }: StatementStep, response: Response): Outcome {
  if (response.kind !== "done") {
    // The only condition that a schedule sends is an insert's free key.
    const error = response.reason === "condition-failed" ? "duplicate-key" : response.reason;
    return { status: "failed", error };
  }
  const { page, value } = response;
  const items = page?.items ?? (value === undefined ? [] : [{ key: request.key, value }]);
  return { status: "done", rows: items.map((item) => [item.key, Number(item.value)]) };
}
