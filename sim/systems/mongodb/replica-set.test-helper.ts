/**
 * A replica set that runs without the kernel. Messages take 1 ms, disk writes take 0.1 ms, and
 * timers take their minimum by default.
 */

import type { Address, DisconnectReason, Event } from "../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../kernel/time.ts";
import type { Lsn } from "../../parts/replication/replicated-log.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import { member } from "./member.ts";
import type {
  MongoEffects,
  MongoMessage,
  MongoRecord,
  MongoRequest,
  RoutedMongoRequest,
} from "./messages.ts";
import { type Config, configure } from "./settings.ts";
import type { MemberState } from "./state.ts";

interface MemberOptions {
  /** The terms in the member's oplog, each with its last position. Defaults to an empty oplog. */
  readonly history?: readonly (readonly [term: number, last: number])[];
  readonly priority?: number;
  readonly isArbiter?: true;
  readonly configVersion?: number;
  /** Where the member's timers fire between their minimum (0) and maximum (1). Defaults to 0. */
  readonly late?: number;
}

type Told =
  Event<MongoMessage, MongoRecord> extends infer Each
    ? Each extends unknown
      ? Omit<Each, "at">
      : never
    : never;

const driver = "driver" as Address;
const reads: ReadonlySet<string> = new Set(["get", "query", "scan"]);

/**
 * The first member founds the set. If there is a history, all members start as if recovering from a
 * crash.
 */
export function replicaSet(
  memberOptions: Readonly<Record<string, MemberOptions>>,
  changes: Partial<Config> = {},
) {
  const names = Object.keys(memberOptions) as Address[];
  const members = names.map((address) => {
    const { priority, isArbiter = false } = memberOptions[address]!;
    return { address, isArbiter, priority: priority ?? (isArbiter ? 0 : 1) };
  });
  const config = configure(changes);
  const states = new Map<Address, MemberState>();
  const marks: string[] = [];
  const cuts = new Set<string>();
  const lost = new Set<string>();
  const answers = new Map<RequestId, Response>();
  const timers = new Map<string, number>();
  let queue: { at: number; turn: number; run(): void }[] = [];
  let [now, turn, requests] = [0, 0, 0];

  const later = (wait: number, run: () => void): void => {
    queue.push({ at: now + wait, turn: ++turn, run });
  };
  const isCut = (one: Address, other: Address): boolean =>
    cuts.has(`${one} ${other}`) || cuts.has(`${other} ${one}`);
  const tell = (to: Address, event: Told): void => {
    const state = states.get(to);
    if (state !== undefined)
      member.handle(state, { ...event, at: now as LocalTime }, effectsOf(to));
  };
  const disconnect = (self: Address, peer: Address, reason: DisconnectReason): void => {
    const state = states.get(self);
    const event = { kind: "disconnect", at: now as LocalTime, peer, reason } as const;
    if (state !== undefined && !isCut(self, peer))
      member.onDisconnect!(state, event, effectsOf(self));
  };
  const effectsOf = (self: Address): MongoEffects => ({
    send(to, message) {
      if (message.kind === "done" || message.kind === "rejected" || message.kind === "failed") {
        answers.set(message.request, message);
      }
      if (isCut(self, to) || lost.has(`${message.kind} ${to}`)) return;
      later(ms(1), () => {
        if (names.includes(to) && !states.has(to)) disconnect(self, to, "refused");
        else if (!isCut(self, to)) tell(to, { kind: "message", from: self, message });
      });
    },
    persist: (record) => later(ms(0.1), () => tell(self, { kind: "persisted", record })),
    checkpoint: (record) => later(ms(0.1), () => tell(self, { kind: "persisted", record })),
    setTimer(timer, min, max) {
      const number = ++turn;
      timers.set(`${self} ${timer}`, number);
      later(min + (memberOptions[self]!.late ?? 0) * (max - min), () => {
        if (timers.get(`${self} ${timer}`) === number) tell(self, { kind: "timer", timer });
      });
    },
    cancelTimer: (timer) => void timers.delete(`${self} ${timer}`),
    pick: () => 0,
    mark: (name) => void marks.push(`${self} ${name}`),
    fetch: () => {},
    note: () => {},
    host: () => {},
    unhost: () => {},
    disconnect() {},
  });

  const isNew = names.every((name) => memberOptions[name]!.history === undefined);
  for (const self of names) {
    const { history = [], configVersion = 1 } = memberOptions[self]!;
    const setup = { members, configVersion, first: names[0]!, drivers: [driver], config };
    const vote = { kind: "voted", term: 0, for: self } as const;
    const records = isNew
      ? []
      : [vote, { kind: "entries", entries: createHistoryEntries(history) } as const];
    const disk = { records, torn: undefined, restarted: !isNew };
    states.set(self, member.start(self, setup, disk, 0 as LocalTime, effectsOf(self)));
  }

  return {
    marks,
    run(length: number): void {
      const end = now + seconds(length);
      for (;;) {
        queue.sort((one, other) => one.at - other.at || one.turn - other.turn);
        const [next] = queue;
        if (next === undefined || next.at > end) break;
        queue = queue.slice(1);
        now = next.at;
        next.run();
      }
      now = end;
    },
    cut: (one: string, other: string): void => void cuts.add(`${one} ${other}`),
    heal: (): void => cuts.clear(),
    /** Drops all messages of this kind to that member. */
    lose: (kind: string, to: string): void => void lost.add(`${kind} ${to}`),
    find: (kind: string, to: string): void => void lost.delete(`${kind} ${to}`),
    /** Kills a member's process, which resets its connections and refuses new ones. */
    kill(name: string): void {
      states.delete(name as Address);
      for (const other of names) later(ms(1), () => disconnect(other, name as Address, "reset"));
    },
    /** Restarts a member with an empty disk. */
    wipe(name: string): void {
      const self = name as Address;
      const setup = { members, configVersion: 1, first: names[0]!, drivers: [driver], config };
      const disk = { records: [], torn: undefined, restarted: true };
      states.set(self, member.start(self, setup, disk, now as LocalTime, effectsOf(self)));
    },
    deliver: (from: string, to: string, message: MongoMessage): void =>
      tell(to as Address, { kind: "message", from: from as Address, message }),
    state: (name: string): MemberState => states.get(name as Address)!,
    /** Returns the members that accept writes. */
    primaries: (): string[] =>
      [...states].filter(([, { primaryState }]) => primaryState?.isWritable).map(([name]) => name),
    /**
     * Returns the ID of the next request. A transaction is identified by the request that began it.
     */
    next: (): RequestId => (requests + 1) as RequestId,
    /** Sends a request to a member and returns a function that reads the response. */
    ask(
      to: string,
      request: Partial<MongoRequest> & Pick<MongoRequest, "kind">,
      more: Pick<RoutedMongoRequest, "after" | "retryable"> = {},
    ): () => Response | undefined {
      const id = ++requests as RequestId;
      const asked = {
        key: "x",
        bytes: 10,
        condition: undefined,
        ...request,
        request: id,
      } as MongoRequest;
      const message = {
        kind: "ask",
        turn: requests,
        client: "client" as Address,
        request: asked,
        ...("consistency" in request &&
        reads.has(request.kind) &&
        !("transaction" in request) &&
        request.consistency !== "linearizable"
          ? ({ mayBeSecondary: true } as const)
          : {}),
        ...more,
      } as const;
      tell(to as Address, { kind: "message", from: driver, message });
      return () => answers.get(id);
    },
  };
}

/** Creates no-op entries written one millisecond apart. */
function createHistoryEntries(history: NonNullable<MemberOptions["history"]>) {
  const entries = [];
  let lsn = 0;
  for (const [term, last] of history) {
    for (lsn += 1; lsn <= last; lsn += 1) {
      entries.push({ lsn: lsn as Lsn, term, at: ms(lsn) as number as LocalTime, changes: [] });
    }
    lsn = last;
  }
  return entries;
}

/** Returns the response's value, or "none" if there is no response yet. */
export const getResponseValue = (response: Response | undefined): unknown =>
  response === undefined ? "none" : response.kind === "done" ? response.value : response.reason;
