/**
 * Servers and a proxy that run without the kernel. Messages take 1 ms, disk writes take 0.1 ms, and
 * timers take their minimum.
 */

import type { Address, AnyRole, DisconnectReason, Event } from "../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../kernel/time.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import type { DiskRecord, RelationalMessage, ServerEffects, SqlRequest } from "./messages.ts";
import { proxy } from "./proxy.ts";
import { server } from "./server.ts";
import { type Config, configure } from "./settings.ts";
import type { ServerState } from "./state.ts";

type Told =
  Event<RelationalMessage, DiskRecord> extends infer Each
    ? Each extends unknown
      ? Omit<Each, "at">
      : never
    : never;

const client = "client" as Address;
const entry = "proxy" as Address;

/** In "a b c* d*", a is the first primary, and c and d are witnesses. */
export function cluster(named: string, changes: Partial<Config> = {}) {
  const config = configure({
    synchronousStandbys: 1,
    lockService: "shared",
    leaderLockTtl: seconds(5),
    leaderLockRenewalInterval: seconds(1),
    crashRecoveryDuration: ms(0),
    ...changes,
  });
  const servers = named.split(" ").map((name) => ({
    address: name.replace("*", "") as Address,
    isWitness: name.endsWith("*"),
    isNeverPromoted: false,
  }));
  const first = servers[0]!.address;
  const withData = servers.filter(({ isWitness }) => !isWitness).map(({ address }) => address);
  const states = new Map<Address, unknown>();
  const disks = new Map<Address, DiskRecord[]>();
  const marks: string[] = [];
  const answers = new Map<RequestId, Response>();
  const timers = new Map<string, number>();
  const cuts = new Set<string>();
  const lost = new Set<string>();
  /** The pending disk writes of each server whose disk is frozen. */
  const frozen = new Map<string, (() => void)[]>();
  let queue: { at: number; turn: number; run(): void }[] = [];
  let [now, turn, requests] = [0, 0, 0];

  const later = (wait: number, run: () => void): void => {
    queue.push({ at: now + wait, turn: ++turn, run });
  };
  const isCut = (one: Address, other: Address): boolean =>
    cuts.has(`${one} ${other}`) || cuts.has(`${other} ${one}`);
  const roleOf = (address: Address): AnyRole => (address === entry ? proxy : server);
  const tell = (to: Address, event: Told): void => {
    const state = states.get(to);
    if (state !== undefined) {
      roleOf(to).handle(state, { ...event, at: now as LocalTime }, effectsOf(to, state));
    }
  };
  const write = (self: Address, record: DiskRecord, writer: unknown): void => {
    const finish = (): void => {
      // The write is lost if the machine has crashed since.
      if (states.get(self) !== writer && writer !== undefined) return;
      disks.set(self, [...(disks.get(self) ?? []), record]);
      tell(self, { kind: "persisted", record });
    };
    later(ms(0.1), () => {
      const held = frozen.get(self);
      if (held === undefined) finish();
      else held.push(finish);
    });
  };
  const effectsOf = (self: Address, writer?: unknown): ServerEffects => ({
    send(to, message) {
      if (to === client) answers.set((message as Response).request, message as Response);
      if (lost.has(message.kind)) return;
      later(ms(1), () => {
        if (!isCut(self, to)) tell(to, { kind: "message", from: self, message });
      });
    },
    persist: (record) => write(self, record, writer),
    checkpoint: (record) => write(self, record, writer),
    setTimer(timer, min) {
      const number = ++turn;
      timers.set(`${self} ${timer}`, number);
      later(min, () => {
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
  const start = (self: Address, restarted: boolean): void => {
    const setup =
      self === entry
        ? { servers: withData, near: first, config }
        : { servers, first, indexes: [], jobs: [], config };
    const disk = { records: disks.get(self) ?? [], torn: undefined, restarted };
    states.set(self, roleOf(self).start(self, setup, disk, now as LocalTime, effectsOf(self)));
  };
  for (const { address } of servers) start(address, false);
  start(entry, false);

  const run = (length: number): void => {
    const until = now + seconds(length);
    for (;;) {
      queue.sort((one, other) => one.at - other.at || one.turn - other.turn);
      const [next] = queue;
      if (next === undefined || next.at > until) break;
      queue = queue.slice(1);
      now = next.at;
      next.run();
    }
    now = until;
  };
  const stateOf = (name: string): ServerState => states.get(name as Address) as ServerState;
  const ask = (to: string, request: Partial<SqlRequest> & Pick<SqlRequest, "kind">) => {
    const id = ++requests as RequestId;
    const asked = {
      key: "x",
      bytes: 10,
      condition: undefined,
      ...request,
      request: id,
    } as SqlRequest;
    const message = { kind: "ask", turn: requests, client, request: asked } as const;
    tell(to as Address, {
      kind: "message",
      from: client,
      message: to === entry ? asked : message,
    });
    const answered = () => summarizeResponse(answers.get(id));
    return Object.assign(answered, { request: id });
  };

  run(3);
  return {
    run,
    marks,
    ask,
    state: stateOf,
    /** Partitions one server from each of the others, in both directions. */
    cut(one: string, ...others: string[]): void {
      for (const other of others) cuts.add(`${one} ${other}`);
    },
    heal: (): void => cuts.clear(),
    /** Drops all messages of this kind. */
    lose: (kind: string): void => void lost.add(kind),
    find: (kind: string): void => void lost.delete(kind),
    /** Stalls the server's disk until it is thawed. */
    freeze: (name: string): void => void frozen.set(name, []),
    thaw(name: string): void {
      const held = frozen.get(name) ?? [];
      frozen.delete(name);
      for (const finish of held) finish();
    },
    crash: (name: string): void => void states.delete(name as Address),
    /** Notifies one end that its connection has ended. */
    disconnect(name: string, peer: string, reason: DisconnectReason): void {
      const [self, state] = [name as Address, stateOf(name)];
      const at = now as LocalTime;
      const event = { kind: "disconnect", at, peer: peer as Address, reason } as const;
      roleOf(self).onDisconnect!(state, event, effectsOf(self, state));
    },
    wipe: (name: string): void => void disks.delete(name as Address),
    /** Delivers a message that the network has delayed. */
    deliver: (from: string, to: string, message: RelationalMessage): void =>
      tell(to as Address, { kind: "message", from: from as Address, message }),
    restart: (name: string): void => start(name as Address, true),
    /** Returns the primaries, including any that is not serving yet. */
    primaries: (): string[] => withData.filter((name) => stateOf(name)?.primaryState !== undefined),
    /** Returns the row as this server's readers see it. */
    shows: (name: string, key = "x") => stateOf(name).database.rows.get(key)?.value,
  };
}

/** Returns "waits" if there is no response yet. */
function summarizeResponse(answer: Response | undefined): unknown {
  if (answer === undefined) return "waits";
  return answer.kind === "done" ? answer.value : answer.reason;
}
