/**
 * A Cassandra cluster for tests, without the kernel. Messages arrive immediately and in order, and
 * the test controls time.
 */

import type { Address, Event } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { Request, RequestId } from "../../parts/requests/operation.ts";
import type { CassandraEffects, CassandraMessage, CassandraRecord } from "./messages.ts";
import { node } from "./node.ts";
import { emptyRow, itemValue } from "./rows.ts";
import { type Config, configure } from "./settings.ts";
import type { Cluster, NodeState } from "./state.ts";

const key = "k";
const client = "client" as Address;

const answerKinds: readonly string[] = ["found", "promise", "accept", "written"];

interface Options extends Partial<Config> {
  /** The number of nodes per data center. Defaults to 3. */
  readonly nodes?: number;
  readonly dataCentres?: readonly string[];
  /** The number of racks per data center. Defaults to 1. */
  readonly racks?: number;
}

/**
 * Creates a cluster. The nodes in data center x are named "x1", "x2" and so on. Each test uses one
 * key.
 */
export function cluster({ nodes = 3, dataCentres = ["x"], racks = 1, ...changes }: Options = {}) {
  const names = dataCentres.flatMap((name) =>
    Array.from({ length: nodes }, (_, index) => `${name}${index + 1}` as Address),
  );
  const places = Object.fromEntries(
    names.map((name) => [name, { dataCentre: name[0]!, rack: `${Number(name.slice(1)) % racks}` }]),
  );
  const config = configure({ writeConsistency: "QUORUM", clockError: 0 as Duration, ...changes });
  const joining = names.slice(names.length - config.joiningNodes);
  const laidOut: Cluster = { places, dataCentres, members: names, joining };
  const setup = { cluster: laidOut, config };
  const states = new Map<Address, NodeState>();
  const disks = new Map<Address, CassandraRecord[]>(names.map((name) => [name, []]));
  const timers = new Map<string, { readonly to: Address; readonly timer: string; at: number }>();
  const queue: (() => void)[] = [];
  const answers = new Map<RequestId, CassandraMessage>();
  /** Nodes that neither receive nor respond, without being marked down. */
  const silent = new Set<Address>();
  /** Message kinds that are dropped on the way to a node, such as "write x2". */
  const lost = new Set<string>();
  /** Like `lost`, but the messages are only delayed until `release` is called. */
  const held = new Set<string>();
  const holding: (() => void)[] = [];
  const marks: string[] = [];
  /** The kinds of internode responses received since the last client request. */
  const heard = new Set<string>();
  const trips = new Map<RequestId, number>();
  let now = 1;
  let requests = 0;
  let picks = 0;

  const effectsOf = (self: Address): CassandraEffects => ({
    send(to, message) {
      if (to === client) {
        if (!("request" in message)) return;
        answers.set(message.request as RequestId, message);
        trips.set(message.request as RequestId, heard.size);
      } else if (!silent.has(self) && !lost.has(`${message.kind} ${to}`)) {
        const isHeld = held.has(`${message.kind} ${to}`);
        (isHeld ? holding : queue).push(() => {
          if (answerKinds.includes(message.kind)) heard.add(message.kind);
          tell(to, { kind: "message", from: self, message });
        });
      }
    },
    persist(record) {
      queue.push(() => {
        if (!states.has(self)) return;
        disks.get(self)!.push(record);
        tell(self, { kind: "persisted", record });
      });
    },
    setTimer: (timer, min) =>
      void timers.set(`${self} ${timer}`, { to: self, timer, at: now + min }),
    cancelTimer: (timer) => void timers.delete(`${self} ${timer}`),
    pick: (count) => picks++ % count,
    mark: (name) => void marks.push(`${self} ${name}`),
    checkpoint: () => {},
    fetch: () => {},
    note: () => {},
    host: () => {},
    unhost: () => {},
    disconnect() {},
  });

  type Told =
    Event<CassandraMessage, CassandraRecord> extends infer Each
      ? Each extends unknown
        ? Omit<Each, "at">
        : never
      : never;
  function tell(to: Address, event: Told): void {
    const state = states.get(to);
    const isDeaf = silent.has(to) && event.kind === "message" && event.from !== client;
    if (state === undefined || isDeaf) return;
    node.handle(state, { ...event, at: now as LocalTime } as never, effectsOf(to));
  }
  function settle(): void {
    while (queue.length > 0) queue.shift()!();
  }
  function start(self: Address): void {
    const records = disks.get(self)!;
    const disk = { records, torn: undefined, restarted: records.length > 0 };
    states.set(self, node.start(self, setup, disk, now as LocalTime, effectsOf(self)));
    settle();
  }
  for (const name of names) start(name);

  return {
    silent,
    lost,
    held,
    marks,
    release(): void {
      queue.push(...holding.splice(0));
      settle();
    },
    /**
     * Returns the number of internode round trips before the client got its response. The request
     * must have run alone.
     */
    tripsOf: (request: RequestId) => trips.get(request),
    /** Advances time and fires timers in order. */
    pass(length: Duration): void {
      const end = now + length;
      while (true) {
        let first: string | undefined;
        for (const [name, { at }] of timers) {
          if (at <= end && (first === undefined || at < timers.get(first)!.at)) first = name;
        }
        if (first === undefined) break;
        const { to, timer, at } = timers.get(first)!;
        timers.delete(first);
        now = Math.max(now, at);
        tell(to, { kind: "timer", timer });
        settle();
      }
      now = end;
    },
    /** Delays the node's timers by `length`. Nothing else is delayed. */
    pause(paused: string, length: Duration): void {
      for (const each of timers.values()) if (each.to === paused) each.at += length;
      this.pass(length);
    },
    /** Crashes nodes: they lose their memory, and all other nodes mark them down. */
    crash(...failed: readonly string[]): void {
      for (const one of failed as readonly Address[]) {
        states.delete(one);
        for (const [name, { to }] of timers) if (to === one) timers.delete(name);
        for (const { peers } of states.values()) {
          const peer = peers.get(one) ?? { started: 0, count: 0, heardAt: now as LocalTime };
          const heard = { intervals: 1, total: 1_000_000, ...peer };
          peers.set(one, { ...heard, downSince: now as LocalTime });
        }
      }
    },
    restart(...back: readonly string[]): void {
      for (const one of back as readonly Address[]) start(one);
    },
    /** Sends a request and returns the client's response, or undefined if there is none yet. */
    ask(to: string, request: object): { readonly kind: string } | undefined {
      return this.answerTo(this.askOnly(to, request));
    },
    askOnly(to: string, request: object): RequestId {
      requests += 1;
      const id = requests as RequestId;
      const { stamp, ...rest } = request as { readonly stamp?: number };
      const whole = { key, request: id, condition: undefined, ...rest } as unknown as Request;
      const message = { kind: "ask", client, request: whole, stamp } as const;
      now += 1;
      heard.clear();
      tell(to as Address, { kind: "message", from: client, message });
      settle();
      return id;
    },
    answerTo: (request: RequestId) => answers.get(request) as { readonly kind: string } | undefined,
    put(to: string, value: string, consistency?: string, stamp?: number) {
      return this.ask(to, { kind: "put", value, bytes: 10, consistency, stamp });
    },
    get(to: string, consistency = "strong") {
      return this.ask(to, { kind: "get", consistency });
    },
    remove(to: string, consistency?: string) {
      return this.ask(to, { kind: "delete", consistency });
    },
    /** Returns the nodes that store an unfinished batch. */
    batchesAt: () => names.filter((name) => (states.get(name)?.batchLog.size ?? 0) > 0),
    /** Returns the local value on each of these nodes. */
    valuesAt: (...at: readonly string[]) =>
      at.map((each) => itemValue(states.get(each as Address)!.rows.get(key) ?? emptyRow, now)),
  };
}
