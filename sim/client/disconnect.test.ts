import test from "ava";
import { EffectBuffer } from "../kernel/effect-buffer.ts";
import type { Address, DisconnectReason } from "../kernel/role.ts";
import { type LocalTime, seconds } from "../kernel/time.ts";
import type { RequestId } from "../parts/requests/operation.ts";
import { defaults } from "../parts/settings/setting.ts";
import { startRequest } from "./attempts.ts";
import type { AnyCall } from "./call.ts";
import { client } from "./client.ts";
import type { ClientMessage } from "./client-state.ts";
import { onDisconnect } from "./disconnect.ts";
import { plainDriver } from "./driver.ts";
import type { Completed } from "./facts.ts";
import { type ClientSettings, clientSettings } from "./settings.ts";
import { poisson } from "./workload/arrivals.ts";
import { uniformKeys } from "./workload/keys.ts";
import { openLoop, withDefaultReads } from "./workload/workload.ts";

const entry = "entry" as Address;
const at = 0 as LocalTime;
const put = { kind: "put", key: "k", bytes: 1, condition: undefined } as const;
const batch: AnyCall = {
  kind: "batch",
  key: "",
  bytes: 1,
  calls: [{ call: put, attempt: 0 }],
};
const transaction: AnyCall = { kind: "transaction", key: "", bytes: 1, steps: [] };

/** Starts a client whose request IDs count from 0. Each step returns the outcomes that it recorded. */
function createClient(settings: Partial<ClientSettings> = {}) {
  const effects = new EffectBuffer();
  effects.chooser = { below: () => 1 };
  const setup = {
    index: 0,
    clients: 1,
    peer: 0,
    peers: 1,
    entry,
    driver: plainDriver,
    workload: withDefaultReads(
      openLoop({
        arrivals: poisson({ perSecond: 1 }),
        keys: uniformKeys({ keys: 1 }),
        writes: 1,
      }),
      {},
    ),
    settings: { ...defaults(clientSettings), ...settings },
    loadBegins: seconds(0),
    loadEnds: seconds(10),
    auditAt: seconds(20),
    auditKeys: [],
  };
  const disk = { records: [], torn: undefined, restarted: false };
  const state = client.start("client" as Address, setup, disk, at, effects);
  const step = (act: () => void): string[] => {
    effects.clear();
    act();
    return effects.effects().flatMap((effect) => {
      if (effect.kind !== "note" || effect.fact.kind !== "completed") return [];
      const { request, outcome, error = "" } = effect.fact as Completed;
      return `${request} ${outcome} ${error}`.trim();
    });
  };
  return {
    state,
    start: (call: AnyCall) => startRequest(state, call, undefined, at, effects),
    fire: (timer: string) =>
      step(() => client.handle(state, { kind: "timer", timer, at }, effects)),
    respond(request: number) {
      const message: ClientMessage = {
        kind: "done",
        request: request as RequestId,
        value: 1,
        version: 1,
      };
      return step(() =>
        client.handle(state, { kind: "message", from: entry, message, at }, effects),
      );
    },
    disconnect: (reason: DisconnectReason, peer = entry) =>
      step(() => onDisconnect(state, { kind: "disconnect", peer, reason, at }, effects)),
  };
}

test("a reset leaves requests and batches unknown, and a late response is ignored", (t) => {
  const one = createClient();
  one.start(put);
  one.start(batch);
  t.deepEqual(one.disconnect("reset", "server" as Address), []);
  t.deepEqual(one.disconnect("reset"), ["0 info connection-reset", "2 info connection-reset"]);
  t.deepEqual(one.respond(0), []);
  t.is(one.state.waiting.size, 1);
  t.like([...one.state.batches!.values()], [{ phase: "waiting" }]);
});

test("a reset fails a transaction, unless its commit was sent", (t) => {
  const one = createClient();
  for (let count = 0; count < 3; count++) one.start(transaction);
  one.respond(1);
  one.respond(2);
  one.fire("transaction-2");
  t.deepEqual(one.disconnect("reset"), [
    "0 fail connection-reset",
    "1 fail connection-reset",
    "2 info connection-reset",
  ]);
});

test("a refusal does not cover a request that was sent before the connection timed out", (t) => {
  const one = createClient();
  one.start(put);
  t.deepEqual(one.disconnect("timeout"), []);
  one.start(put);
  t.deepEqual(one.disconnect("refused"), ["1 fail connection-refused"]);
  t.deepEqual(one.respond(0), ["0 ok"]);
});

test("a driver that never repeats an unknown write retries after a refusal, but not after a reset", (t) => {
  const countRetries = (reason: DisconnectReason): number => {
    const one = createClient({ retryOnUnknownOutcome: "none" });
    one.start(put);
    one.disconnect(reason);
    return one.state.waiting.size;
  };
  t.deepEqual([countRetries("refused"), countRetries("reset")], [1, 0]);
});
