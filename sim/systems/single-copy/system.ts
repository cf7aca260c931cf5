/**
 * The smallest system: one machine has every item, once. It is right for as long as the machine stands,
 * and gone while it does not; replication is there to mend that.
 */

import { describeOperation } from "../../client/describe.ts";
import type { Request, Response, Write } from "../../client/operation.ts";
import { lognormal } from "../../kernel/random/distribution.ts";
import type { Address, Role } from "../../kernel/role.ts";
import type { System } from "../../kernel/system.ts";
import { ms } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { carryOut, emptyStore, type ItemStore, pageOf } from "../../parts/item-store.ts";
import { settingTexts } from "../../parts/setting-texts.ts";
import { type Bug, bugs } from "./bugs.ts";

/** What the disk keeps, in the order in which writes are carried out. */
interface Logged {
  readonly client: Address;
  readonly write: Write;
}

interface StoreState extends ItemStore {
  readonly bugs: readonly Bug[];
  /** The writes in the log or on their way to it. The network may deliver a request twice. */
  readonly received: Set<number>;
  /** For a bug alone: what reads see, and the write that it lacks. */
  readonly late: { readonly copy: ItemStore; missing: Write | undefined };
}

/** Its disk is a log of writes: to start again is to carry out all of them once more. */
export const store: Role<StoreState, Request | Response, Logged, Config> = {
  name: "store",
  describe: (message) =>
    describeOperation("write" in message ? message.write : (message as Request | Response)),
  start(_self, { bugs }, { records }) {
    const survived = bugs.includes("last-write-lost-at-restart") ? records.slice(0, -1) : records;
    const late = { copy: replayed(survived), missing: undefined };
    const received = new Set<number>(records.map(({ write }) => write.request));
    return { ...replayed(survived), bugs, received, late };
  },
  handle(state, event, effects) {
    const isEarly = state.bugs.includes("answer-before-the-disk");
    if (event.kind === "persisted") {
      // Only now: nobody may see a write that a crash could still take back.
      const { client, write } = event.record;
      if (!isEarly) effects.send(client, written(state, write));
    } else if (event.kind === "message" && "key" in event.message) {
      const { from: client, message: request } = event;
      if (request.kind === "put" || request.kind === "update" || request.kind === "delete") {
        if (state.received.has(request.request)) return;
        state.received.add(request.request);
        effects.persist({ client, write: request }, "bytes" in request ? request.bytes : 0);
        if (isEarly) effects.send(client, written(state, request));
      } else {
        const isLate = state.bugs.includes("reads-from-a-late-copy");
        effects.send(client, answer(isLate ? state.late.copy : state, request));
      }
    }
  },
};

function replayed(records: readonly Logged[]): ItemStore {
  const items = emptyStore();
  for (const { write } of records) carryOut(items, write);
  return items;
}

function written(state: StoreState, write: Write): Response {
  const { copy, missing } = state.late;
  if (missing !== undefined) carryOut(copy, missing);
  state.late.missing = write;
  return answer(state, write);
}

/** Items on a page, at most. */
const pageItems = 100;

function answer(state: ItemStore, request: Request): Response {
  const { request: id } = request;
  switch (request.kind) {
    case "transact-get":
    case "transact-write":
      return { kind: "rejected", request: id, reason: "unsupported" };
    case "query":
    case "scan": {
      const page = pageOf(state, request, pageItems);
      return { kind: "done", request: id, value: undefined, version: state.writes, page };
    }
    default: {
      const found = carryOut(state, request);
      if (found.kind === "rejected") return { kind: "rejected", request: id, reason: found.reason };
      return { kind: "done", request: id, value: found.item?.value, version: found.version };
    }
  }
}

/** The machine's name, for faults; it stands in the first zone. */
const storeMachine = "store";

/** One write to a disk with power-loss protection. */
const flushTime = lognormal({ median: ms(0.1), p99: ms(0.8) });

export interface Config {
  readonly bugs: readonly Bug[];
}

/** It has no settings beside its bugs. */
const { shown, changed } = settingTexts<Config>({}, bugs);

export function singleCopy(config: Config = { bugs: [] }): System {
  const address = storeMachine as Address;
  return {
    name: "single-copy",
    settings: shown(config),
    with: (changes) => singleCopy({ ...config, ...changed(config, changes) }),
    deploy: ({ zones }) => ({
      machines: [{ name: storeMachine, zone: zones[0]!.name, keepsData: true, flush: flushTime }],
      placements: [place({ address, machine: storeMachine, role: store, setup: config })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  };
}
