/**
 * The simplest system: one machine holds the only copy of every item. It is correct while the
 * machine is up and unavailable while it is down, which is the problem that replication solves.
 */

import { lognormal } from "../../kernel/random/distribution.ts";
import type { Address, Role } from "../../kernel/role.ts";
import type { System } from "../../kernel/system.ts";
import { ms } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import {
  applyRequest,
  emptyStore,
  type ItemStore,
  readStorePage,
} from "../../parts/items/item-store.ts";
import { sumItemBytes } from "../../parts/items/payload-bytes.ts";
import { describeOperation } from "../../parts/requests/describe.ts";
import type { Request, Response, Write } from "../../parts/requests/operation.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { type Bug, bugs } from "./bugs.ts";

/** A disk record. Records are stored in the order in which writes are applied. */
interface WriteRecord {
  readonly client: Address;
  readonly write: Write;
}

interface StoreState extends ItemStore {
  readonly bugs: readonly Bug[];
  /**
   * IDs of the writes that are logged or being logged, because the network can deliver a request
   * twice.
   */
  readonly received: Set<number>;
  /** Only for an injected bug: the stale copy that reads use, and the write that it lacks. */
  readonly late: { readonly copy: ItemStore; missing: Write | undefined };
}

/** The disk is a log of writes, which is replayed on restart. */
export const store: Role<StoreState, Request | Response, WriteRecord, Config> = {
  name: "store",
  describe: (message) =>
    describeOperation("write" in message ? message.write : (message as Request | Response)),
  start(_self, { bugs }, { records }) {
    const survivingRecords = bugs.includes("last-write-lost-at-restart")
      ? records.slice(0, -1)
      : records;
    const late = { copy: replayLog(survivingRecords), missing: undefined };
    const received = new Set<number>(records.map(({ write }) => write.request));
    return { ...replayLog(survivingRecords), bugs, received, late };
  },
  handle(state, event, effects) {
    const acksBeforeFlush = state.bugs.includes("answer-before-the-disk");
    if (event.kind === "persisted") {
      // Apply the write only now, so that no client sees a write that a crash could still lose.
      const { client, write } = event.record;
      if (!acksBeforeFlush) effects.send(client, applyWrite(state, write));
    } else if (event.kind === "message" && "key" in event.message) {
      const { from: client, message: request } = event;
      if (request.kind === "put" || request.kind === "update" || request.kind === "delete") {
        if (state.received.has(request.request)) return;
        state.received.add(request.request);
        effects.persist({ client, write: request }, "bytes" in request ? request.bytes : 0);
        if (acksBeforeFlush) effects.send(client, applyWrite(state, request));
      } else {
        const readsStaleCopy = state.bugs.includes("reads-from-a-late-copy");
        effects.send(client, execute(readsStaleCopy ? state.late.copy : state, request));
      }
    }
  },
};

function replayLog(records: readonly WriteRecord[]): ItemStore {
  const items = emptyStore();
  for (const { write } of records) applyRequest(items, write);
  return items;
}

/** Applies a write, and advances the stale copy so that it stays exactly one write behind. */
function applyWrite(state: StoreState, write: Write): Response {
  const { copy, missing } = state.late;
  if (missing !== undefined) applyRequest(copy, missing);
  state.late.missing = write;
  return execute(state, write);
}

const maxPageItems = 100;

function execute(state: ItemStore, request: Request): Response {
  const { request: id } = request;
  switch (request.kind) {
    case "transact-get":
    case "transact-write":
      return { kind: "rejected", request: id, reason: "unsupported" };
    case "query":
    case "scan": {
      const page = readStorePage(state, request, maxPageItems);
      return {
        kind: "done",
        request: id,
        value: undefined,
        version: state.writes,
        page,
        payloadBytes: sumItemBytes(page.items),
      };
    }
    default: {
      const outcome = applyRequest(state, request);
      if (outcome.kind === "rejected")
        return { kind: "rejected", request: id, reason: outcome.reason };
      return {
        kind: "done",
        request: id,
        value: outcome.item?.value,
        version: outcome.version,
        ...(request.kind === "get" && { payloadBytes: outcome.item?.bytes }),
      };
    }
  }
}

/** The machine's name, for use in faults. It is in the first zone. */
const storeMachine = "store";

/** Latency of one write to a disk with power-loss protection. */
const flushTime = lognormal({ median: ms(0.1), p99: ms(0.8) });

export interface Config {
  readonly bugs: readonly Bug[];
}

/** The system has no settings other than its bugs. */
const { shown: listSettings, changed: parseSettings } = settingTexts<Config>({}, bugs);

export function singleCopy(config: Config = { bugs: [] }): System {
  const address = storeMachine as Address;
  return {
    name: "single-copy",
    settings: listSettings(config),
    with: (changes) => singleCopy({ ...config, ...parseSettings(config, changes) }),
    deploy: ({ zones }) => ({
      machines: [{ name: storeMachine, zone: zones[0]!.name, keepsData: true, flush: flushTime }],
      placements: [place({ address, machine: storeMachine, role: store, setup: config })],
      entry: Object.fromEntries(zones.map(({ name }) => [name, address])),
    }),
  };
}
