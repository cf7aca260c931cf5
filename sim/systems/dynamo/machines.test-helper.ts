/**
 * Dynamo nodes for tests, without the kernel. Messages arrive immediately and in order, and the
 * test fires timers.
 */

import type { Address, Event } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Put, RequestId } from "../../parts/requests/operation.ts";
import type { DynamoEffects, DynamoMessage, DynamoRecord } from "./messages.ts";
import { node } from "./node.ts";
import { preferenceList } from "./preference-list.ts";
import { type Config, configure } from "./settings.ts";
import type { NodeState } from "./state.ts";

const key = "cart";
const client = "client" as Address;

export function machines(changes: Partial<Config> = {}) {
  const names = ["m1", "m2", "m3", "m4", "m5"] as Address[];
  const setup = { machines: names, members: names, config: configure(changes) };
  const [A, C, B, D, E] = preferenceList({ setup, joined: "" }, key) as [
    Address,
    Address,
    Address,
    Address,
    Address,
  ];
  const states = new Map<Address, NodeState>();
  const down = new Set<Address>();
  /** The messages to drop, by kind and receiver. */
  const lost = new Set<string>();
  const answers: DynamoMessage[] = [];
  const queue: (() => void)[] = [];
  let at = 1;
  let requests = 0;
  let picks = 0;

  const effectsOf = (self: Address): DynamoEffects => ({
    send: (to, message) => {
      if (to === client) answers.push(message);
      else if (!lost.has(`${message.kind} ${to}`)) {
        queue.push(() => tell(to, { kind: "message", from: self, message }));
      }
    },
    persist: (record) => void queue.push(() => tell(self, { kind: "persisted", record })),
    checkpoint: () => {},
    fetch: () => {},
    setTimer: () => {},
    cancelTimer: () => {},
    pick: (count) => picks++ % count,
    mark: () => {},
    note: () => {},
    host: () => {},
    unhost: () => {},
    disconnect() {},
  });

  type Told =
    Event<DynamoMessage, DynamoRecord> extends infer Each
      ? Each extends unknown
        ? Omit<Each, "at">
        : never
      : never;
  function tell(to: Address, event: Told): void {
    if (down.has(to) || !states.has(to)) return;
    at += 1;
    node.handle(states.get(to)!, { ...event, at: at as LocalTime } as never, effectsOf(to));
  }
  const settle = (): void => {
    while (queue.length > 0) queue.shift()!();
  };
  for (const self of names) {
    const disk = { records: [], torn: undefined, restarted: false };
    states.set(self, node.start(self, setup, disk, 0 as LocalTime, effectsOf(self)));
  }

  return {
    names: { A, C, B, D, E },
    down,
    lost,
    /** All responses that the client has received. */
    answers,
    fire(self: Address, timer: string): void {
      tell(self, { kind: "timer", timer });
      settle();
    },
    /** Makes every node consider these nodes failed, as after a timeout. */
    fail(...failed: Address[]): void {
      for (const one of failed) down.add(one);
      for (const state of states.values()) for (const one of failed) state.failed.add(one);
    },
    recover(): void {
      down.clear();
      for (const state of states.values()) state.failed.clear();
    },
    put(to: Address, value: string, context?: string): DynamoMessage | undefined {
      const request = { kind: "put", key, value, bytes: 10, condition: undefined } as const;
      return this.ask(to, context === undefined ? request : { ...request, context });
    },
    get(to: Address): DynamoMessage | undefined {
      return this.ask(to, { kind: "get", key, consistency: "strong" });
    },
    ask(to: Address, request: object): DynamoMessage | undefined {
      requests += 1;
      const numbered = { ...request, request: requests as RequestId } as Put;
      const message = { kind: "forward", client, request: numbered, hops: 0 } as const;
      const before = answers.length;
      tell(to, { kind: "message", from: "load-balancer" as Address, message });
      settle();
      return answers[before];
    },
    /** Returns the values in a node's own replica. */
    valuesAt: (self: Address) =>
      (states.get(self)!.keys.get(key)?.versions ?? []).map(({ value }) => value),
    /** Returns the nodes for which this node holds hints. */
    standsFor: (self: Address): Address[] => [...states.get(self)!.hints.keys()],
  };
}
