/**
 * Plays a schedule as a person would with one terminal per transaction. A transaction begins with
 * its first step. While a statement waits for a lock, the later steps of its transaction are held
 * back, and the other transactions continue.
 */

import type { RequestId, Response } from "../../../client/operation.ts";
import { type Duration, minutes } from "../../../kernel/time.ts";
import { inKeyOrder } from "../../../parts/key-range.ts";
import { type Engine, resolveIsolation } from "../isolation.ts";
import { findBlockingTransactions } from "../locks.ts";
import type { SqlRequest } from "../messages.ts";
import { type Config, configure } from "../settings.ts";
import type { StatementStep, Step } from "./notation.ts";
import { startSingleServer } from "./single-server.ts";

export type TableRow = readonly [key: string, value: number];

export type Outcome =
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
  const { engine, isolation, isInstant = false } = options;
  resolveIsolation(engine, isolation);
  const config = configure({
    synchronousStandbys: 0,
    idleTimeout: unlimited,
    ...(engine === "postgresql" && { lockTimeout: unlimited }),
    ...options.config,
    engine,
  });
  const events: ScheduleEvent[] = [];
  const sessions = new Map<number, Session>();
  const heldBack: number[] = [];
  const getStatement = (step: number) => steps[step] as StatementStep;
  const server = startSingleServer(config, (response) => {
    for (const session of sessions.values()) {
      if (session.pending?.request !== response.request) continue;
      const { step } = session.pending;
      session.pending = undefined;
      events.push({ step, ...toOutcome(getStatement(step), response) });
    }
  });
  const { database } = server;

  const getSession = (transaction: number): Session => {
    let session = sessions.get(transaction);
    if (session === undefined) {
      session = { id: server.nextId(), pending: undefined };
      sessions.set(transaction, session);
      server.send({ kind: "begin", request: session.id, key: "", consistency: isolation });
    }
    return session;
  };
  const reportWait = ({ id, pending }: Session): void => {
    const key = database.transactions.get(id)?.waiting?.key;
    if (pending === undefined || pending.waits || key === undefined) return;
    pending.waits = true;
    const ids = findBlockingTransactions(database.locks, id, key);
    const blockers = [...sessions]
      .filter(([, each]) => ids.includes(each.id))
      .map(([name]) => name);
    events.push({ step: pending.step, status: "waits", blockers });
  };
  const hasUncheckedWait = (): boolean =>
    [...database.transactions.values()].some(({ waiting }) => waiting?.isChecked === false);
  const runStep = (step: number): void => {
    const { transaction, request: unsent } = getStatement(step);
    const session = getSession(transaction);
    const request = server.nextId();
    // The server does not respond to an abort.
    if (unsent.kind === "abort") events.push({ step, status: "done", rows: [] });
    else session.pending = { request, step, waits: false };
    server.send({ ...unsent, request, transaction: session.id } as SqlRequest);
    if (!isInstant && engine === "postgresql" && config.deadlockDetection) {
      while (hasUncheckedWait()) server.wait(config.deadlockTimeout as Duration);
    }
    reportWait(session);
  };
  const runReadySteps = (): void => {
    for (;;) {
      const next = heldBack.findIndex(
        (step) => sessions.get(getStatement(step).transaction)?.pending === undefined,
      );
      if (next < 0) return;
      runStep(heldBack.splice(next, 1)[0]!);
    }
  };

  for (const [key, value] of options.rows) {
    const request = server.nextId();
    server.send({ kind: "put", request, key, value, bytes: 0, condition: undefined });
  }
  for (const [index, step] of steps.entries()) {
    if ("pause" in step) server.wait(step.pause, runReadySteps);
    else heldBack.push(index);
    runReadySteps();
  }
  const rows = [...database.rows]
    .flatMap(([key, { value }]): TableRow[] => (value === undefined ? [] : [[key, Number(value)]]))
    .sort(([one], [other]) => inKeyOrder(one, other));
  const open = [...sessions].filter(([, { id }]) => database.transactions.has(id));
  return { events, rows, open: open.map(([transaction]) => transaction) };
}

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
