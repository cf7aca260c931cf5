/**
 * A single-machine store with interactive transactions. "serializable" transactions lock every key
 * that they touch until they end, and "read-uncommitted" transactions take no locks.
 */

import type { Driver } from "../../../sim/client/driver.ts";
import type { Address, Effects, Role } from "../../../sim/kernel/role.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { applyRequest, emptyStore, type ItemStore } from "../../../sim/parts/items/item-store.ts";
import { satisfies } from "../../../sim/parts/requests/condition.ts";
import type {
  Put,
  Request,
  RequestId,
  Response,
  SessionRequest,
} from "../../../sim/parts/requests/operation.ts";
import { protocol } from "../testing/protocol.ts";

type Asked = Request | SessionRequest;

type Pen = Effects<Asked | Response, Logged>;

/** A disk record with the writes of one transaction or one standalone request. */
interface Logged {
  readonly client: Address;
  readonly request: RequestId;
  readonly transaction: number;
  readonly puts: readonly Put[];
}

interface State {
  readonly store: ItemStore;
  /**
   * Buffered writes of open transactions, by ID. Undefined means that the transaction takes no
   * locks and writes immediately.
   */
  readonly open: Map<number, Put[] | undefined>;
  /** The transaction that holds the lock on each key. */
  readonly locks: Map<string, number>;
  /** The network may deliver a request twice. */
  readonly received: Set<number>;
  waiting: { readonly from: Address; readonly asked: Asked }[];
}

const driver: Driver = {
  reads: { strong: "linearizable", eventual: "weaker" },
  isolation: { serializable: "linearizable", "read-uncommitted": "weaker" },
};

const server: Role<State, Asked | Response, Logged, object> = {
  name: "locking-store",
  describe: (message) => ("kind" in message ? message.kind : "writes"),
  start(_self, _setup, { records }) {
    const store = emptyStore();
    for (const put of records.flatMap(({ puts }) => puts)) applyRequest(store, put);
    return {
      store,
      open: new Map(),
      locks: new Map(),
      received: new Set(records.map(({ request }) => request)),
      waiting: [],
    };
  },
  handle(state, event, effects) {
    if (event.kind === "timer") release(state, Number(event.timer), effects);
    else if (event.kind === "persisted") {
      const { client, request, transaction, puts } = event.record;
      const parts = puts.map((put) => {
        const found = applyRequest(state.store, put);
        return { value: put.value, version: found.kind === "done" ? found.version : 0 };
      });
      const [sole] = parts;
      const answer = transaction === request ? { ...sole!, request } : { value: undefined, parts };
      effects.send(client, { kind: "done", ...answer, request });
      release(state, transaction, effects);
    } else if (event.kind === "message" && "key" in event.message) {
      if (state.received.has(event.message.request)) return;
      state.received.add(event.message.request);
      serve(state, event.from, event.message, effects);
    }
  },
};

function serve(state: State, from: Address, asked: Asked, effects: Pen): void {
  const { request, kind } = asked;
  const done = { kind: "done", request, value: undefined } as const;
  const refuse = (
    reason: "unsupported" | "transaction-canceled" | "condition-failed" | "deadlock",
  ) => effects.send(from, { kind: "rejected", request, reason });
  const transaction = "transaction" in asked ? asked.transaction : undefined;
  if (kind === "begin") {
    state.open.set(request, asked.consistency === "read-uncommitted" ? undefined : []);
    // The client that started the transaction may have disappeared.
    effects.setTimer(`${request}`, ms(500), ms(500));
    return effects.send(from, done);
  }
  if (transaction !== undefined && !state.open.has(transaction)) {
    return refuse("transaction-canceled");
  }
  if (kind === "abort") return release(state, asked.transaction, effects);
  if (kind === "commit") {
    const puts = state.open.get(asked.transaction);
    if (puts === undefined) return effects.send(from, done);
    effects.cancelTimer(`${transaction}`);
    return effects.persist({ client: from, request, transaction: asked.transaction, puts });
  }
  if (kind !== "get" && kind !== "put") return refuse("unsupported");
  const { key } = asked;
  const holder = state.locks.get(key);
  if (holder !== undefined && holder !== transaction) {
    const isStuck = state.waiting.some(({ asked: other }) => transactionOf(other) === holder);
    if (!isStuck || transaction === undefined) {
      state.waiting.push({ from, asked });
      return;
    }
    release(state, transaction, effects);
    return refuse("deadlock");
  }
  const puts = transaction === undefined ? undefined : state.open.get(transaction);
  if (puts !== undefined) state.locks.set(key, transaction!);
  if (kind === "put" && puts !== undefined) {
    puts.push(asked);
    return effects.send(from, { ...done, value: asked.value });
  }
  if (kind === "put" && transaction === undefined) {
    const { condition } = asked;
    if (condition !== undefined && !satisfies(condition, state.store.items.get(key)?.value)) {
      return refuse("condition-failed");
    }
    state.locks.set(key, request);
    return effects.persist({ client: from, request, transaction: request, puts: [asked] });
  }
  const found = applyRequest(state.store, asked);
  if (found.kind === "rejected") return refuse(found.reason);
  effects.send(from, { ...done, value: found.item?.value, version: found.version });
}

const transactionOf = (asked: Asked): number | undefined =>
  "transaction" in asked ? asked.transaction : undefined;

/** Releases the transaction's locks and retries the waiting requests. */
function release(state: State, transaction: number, effects: Pen): void {
  state.open.delete(transaction);
  for (const [key, holder] of state.locks) if (holder === transaction) state.locks.delete(key);
  const { waiting } = state;
  state.waiting = [];
  for (const { from, asked } of waiting) {
    if (transactionOf(asked) !== transaction) serve(state, from, asked, effects);
  }
}

export const lockingStore = () =>
  protocol({
    name: "locking-store",
    driver,
    deploy: ({ zones }) => ({
      machines: [{ name: "store", zone: zones[0]!.name }],
      placements: [
        place({ address: "store" as Address, machine: "store", role: server, setup: {} }),
      ],
      entry: Object.fromEntries(zones.map(({ name }) => [name, "store" as Address])),
    }),
  });
