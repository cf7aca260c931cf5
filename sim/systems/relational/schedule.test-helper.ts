/**
 * Runs transaction schedules written in textbook notation, such as "r1(x) w2(x=12) c2", on one
 * server with no standbys and an instant disk.
 */

import type { RequestId, Response } from "../../client/operation.ts";
import type { Address, Effect, Effects } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { Engine } from "./isolation.ts";
import type { DiskRecord, RelationalMessage, SqlRequest } from "./messages.ts";
import { server } from "./server.ts";
import { type Config, configure } from "./settings.ts";

type Written = Effect<RelationalMessage, DiskRecord>;

export interface Played {
  /**
   * The result of each step in the order it became known, such as "w2(x=12) waits" or "r1(x) 10".
   */
  readonly told: readonly string[];
  /** The final rows. */
  readonly rows: Readonly<Record<string, unknown>>;
}

/** Any request within a transaction. */
type TransactionRequest = { readonly transaction: number; readonly kind: string } & Readonly<
  Record<string, unknown>
>;

const client = "client" as Address;
const self = "server" as Address;

/**
 * Runs a schedule. Steps: r1(x) and r1(all) read; w1(x=11), w1(x+10) and w1(all+10) write; i1(z=30)
 * inserts a row that must not exist; d1(20) deletes the rows with that value; f1(x) reads for
 * update; c1 commits; a1 aborts; +300 advances time by 300 ms. Each transaction begins with its
 * first step.
 */
export function play(
  level: string,
  schedule: string,
  changes: Partial<Config> = {},
  before: Readonly<Record<string, number>> = { x: 10, y: 20 },
): Played {
  const [engine, isolation] = level.split(" ") as [Engine, string];
  const config = configure({ synchronousStandbys: 0, ...changes, engine });
  const setup = {
    servers: [{ address: self, isWitness: false, isNeverPromoted: false }],
    first: self,
    indexes: [],
    jobs: [],
    config,
  };
  const timers = new Map<string, number>();
  const told: string[] = [];
  const steps = new Map<number, string>();
  const answers = new Map<number, Response>();
  /** The outstanding request of each transaction. */
  const waiting = new Map<number, number>();
  const toldToWait = new Set<number>();
  const queue: { readonly request: TransactionRequest; readonly step: string }[] = [];
  let at = 0;
  let turn = 0;
  let written: Written[] = [];
  const effects = {
    send: (_to: Address, message: RelationalMessage) => {
      if ("request" in message && !("key" in message)) hear(message as Response);
    },
    persist: (record: DiskRecord) => written.push({ kind: "persist", record, bytes: 0 }),
    setTimer: (timer: string, _least: Duration, longest: Duration) =>
      timers.set(timer, at + longest),
    cancelTimer: (timer: string) => timers.delete(timer),
    mark: () => {},
    pick: () => 0,
  } as unknown as Effects<RelationalMessage, DiskRecord>;
  const hear = (answer: Response): void => {
    answers.set(answer.request, answer);
    const step = steps.get(answer.request);
    if (step !== undefined) told.push(`${step} ${resultOf(answer)}`);
  };
  const now = (): LocalTime => at as LocalTime;
  const disk = { records: [], torn: undefined, restarted: false };
  const state = server.start(self, setup, disk, now(), effects);
  const settle = (): void => {
    while (written.length > 0) {
      const done = written;
      written = [];
      for (const effect of done) {
        if (effect.kind !== "persist") continue;
        server.handle(state, { kind: "persisted", at: now(), record: effect.record }, effects);
      }
    }
  };
  const pass = (until: number): void => {
    for (;;) {
      const next = [...timers].filter(([, due]) => due <= until).sort((a, b) => a[1] - b[1])[0];
      if (next === undefined) break;
      timers.delete(next[0]);
      at = Math.max(at, next[1]);
      server.handle(state, { kind: "timer", at: now(), timer: next[0] }, effects);
      settle();
      goOn();
    }
    at = until;
  };
  const ask = (request: object, step?: string): void => {
    turn += 1;
    const asked = { request: turn as RequestId, key: "", ...request } as SqlRequest;
    if (step !== undefined) steps.set(turn, step);
    const message = { kind: "ask", turn, client, request: asked } as const;
    server.handle(state, { kind: "message", at: now(), from: client, message }, effects);
    settle();
    if (step !== undefined && !answers.has(asked.request) && asked.kind !== "abort") {
      waiting.set((asked as { transaction: number }).transaction, asked.request);
    }
  };
  const tellWho = (): void => {
    for (const request of waiting.values()) {
      if (answers.has(request) || toldToWait.has(request)) continue;
      toldToWait.add(request);
      told.push(`${steps.get(request)} waits`);
    }
  };
  /** A session sends its next request only after it gets a response. */
  const inTurn = (request: TransactionRequest, step: string): void => {
    queue.push({ request, step });
    goOn();
  };
  const goOn = (): void => {
    for (let isMoving = true; isMoving; ) {
      isMoving = false;
      for (const next of [...queue]) {
        const isBehind =
          queue.find((other) => other.request.transaction === next.request.transaction) !== next;
        const awaited = waiting.get(next.request.transaction);
        if (isBehind || (awaited !== undefined && !answers.has(awaited))) continue;
        queue.splice(queue.indexOf(next), 1);
        ask(next.request, next.step);
        isMoving = true;
      }
    }
  };
  pass(1_000);
  for (const [key, value] of Object.entries(before)) {
    ask({ kind: "put", key, value, bytes: 0, condition: undefined });
  }
  const open = new Map<string, number>();
  for (const step of schedule.split(" ")) {
    tellWho();
    if (step.startsWith("+")) {
      pass(at + Number(step.slice(1)) * 1_000);
      continue;
    }
    const [, verb, number, rest = ""] = /^([rwidfca])(\d+)(?:\((.*)\))?$/.exec(step)!;
    let transaction = open.get(number!);
    if (transaction === undefined) {
      transaction = turn + 1;
      open.set(number!, transaction);
      ask({ kind: "begin", consistency: isolation });
    }
    const within = { transaction, condition: undefined, bytes: 0 };
    if (verb === "c") inTurn({ ...within, kind: "commit" }, step);
    else if (verb === "a") inTurn({ ...within, kind: "abort" }, step);
    else if (verb === "r" && rest === "all") inTurn({ ...within, kind: "scan" }, step);
    else if (verb === "r")
      inTurn({ ...within, kind: "get", key: rest, consistency: "strong" }, step);
    else if (verb === "f") {
      inTurn({ ...within, kind: "get", key: rest, consistency: "for-update" }, step);
    } else if (verb === "d") {
      inTurn({ ...within, kind: "change-where", equals: Number(rest) }, step);
    } else if (rest.startsWith("all+")) {
      inTurn({ ...within, kind: "change-where", adds: Number(rest.slice(4)) }, step);
    } else {
      const [, key, sign, value] = /^(\w+)([=+])(\d+)$/.exec(rest)!;
      const change =
        sign === "="
          ? { kind: "put", value: Number(value) }
          : { kind: "update", add: Number(value) };
      const condition = verb === "i" ? { kind: "absent" } : undefined;
      inTurn({ ...within, ...change, condition, key }, step);
    }
  }
  tellWho();
  const rows = [...state.database.rows].filter(([, { value }]) => value !== undefined);
  return { told, rows: Object.fromEntries(rows.map(([key, { value }]) => [key, value])) };
}

function resultOf(answer: Response): string {
  if (answer.kind !== "done") return answer.reason;
  if (answer.page !== undefined) {
    return answer.page.items.map(({ key, value }) => `${key}=${value}`).join(",") || "nothing";
  }
  return String(answer.value ?? (answer.parts === undefined ? "nothing" : "done"));
}
