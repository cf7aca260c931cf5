/** Runs one server without the kernel: no standbys, no network delay and an instant disk. */

import type { Address } from "../../../kernel/role.ts";
import { type Duration, type LocalTime, ms } from "../../../kernel/time.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import type { Database } from "../database.ts";
import type { DiskRecord, ServerEffects, SqlRequest } from "../messages.ts";
import { server } from "../server.ts";
import type { Config } from "../settings.ts";

export interface SingleServer {
  readonly database: Database;
  nextId(): RequestId;
  send(request: SqlRequest): void;
  /** Advances the clock, and calls `afterTimer` after each timer that fires. */
  wait(duration: Duration, afterTimer?: () => void): void;
}

const client = "client" as Address;
const self = "server" as Address;

export function startSingleServer(
  config: Config,
  onResponse: (response: Response) => void,
): SingleServer {
  const timers = new Map<string, number>();
  const unwritten: DiskRecord[] = [];
  let at = 0 as LocalTime;
  let lastId = 0;
  const ignore = (): void => {};
  const effects: ServerEffects = {
    send(to, message) {
      if (to === client) onResponse(message as Response);
    },
    persist: (record) => void unwritten.push(record),
    checkpoint: (record) => void unwritten.push(record),
    setTimer: (timer, _shortest, longest) => void timers.set(timer, at + longest),
    cancelTimer: (timer) => void timers.delete(timer),
    pick: () => 0,
    mark: ignore,
    fetch: ignore,
    note: ignore,
    host: ignore,
    unhost: ignore,
    disconnect() {},
  };
  const servers = [{ address: self, isWitness: false, isNeverPromoted: false }];
  const setup = { servers, first: self, indexes: [], jobs: [], config };
  const disk = { records: [], torn: undefined, restarted: false };
  const state = server.start(self, setup, disk, at, effects);
  const flush = (): void => {
    for (let record = unwritten.shift(); record !== undefined; record = unwritten.shift()) {
      server.handle(state, { kind: "persisted", at, record }, effects);
    }
  };
  const wait = (duration: Duration, afterTimer = ignore): void => {
    const until = at + duration;
    for (;;) {
      const [next] = [...timers].sort((one, other) => one[1] - other[1]);
      if (next === undefined || next[1] > until) break;
      timers.delete(next[0]);
      at = Math.max(at, next[1]) as LocalTime;
      server.handle(state, { kind: "timer", at, timer: next[0] }, effects);
      flush();
      afterTimer();
    }
    at = Math.max(at, until) as LocalTime;
  };
  // The server elects itself before it serves.
  wait(ms(1));
  return {
    database: state.database,
    nextId: () => ++lastId as RequestId,
    send(request) {
      const message = { kind: "ask", turn: request.request, client, request } as const;
      server.handle(state, { kind: "message", at, from: client, message }, effects);
      flush();
    },
    wait,
  };
}
