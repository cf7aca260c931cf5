import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import type { Demand } from "./demand.ts";
import { onAskTokens } from "./global-admission-control.ts";
import type { AdmissionMessage } from "./messages.ts";
import { nodeAdmission } from "./node-admission.ts";
import { admitAtRouter, onTokens, routerAdmission, stopWaiting } from "./router-admission.ts";
import type { AdmissionDecision } from "./token-wait-queue.ts";
import { at, freshServer, provisioned, strongRead, tablesOf, write } from "./world.test-helper.ts";

/**
 * Creates one router and its admission server for a table of 5 units per second. Messages are
 * delivered when `pass` is called.
 */
function bench(changes: Parameters<typeof configure>[0] = {}) {
  const config = configure({ admissionCreditUnits: 2, ...changes });
  const tables = tablesOf(provisioned(5, 5));
  const state = routerAdmission(config, ["gac-1" as Address], tables, at(0));
  const server = freshServer({ config, node: nodeAdmission(config, tables, at(0)) }, at(0));
  const asks: AdmissionMessage[] = [];
  const mark = (): void => undefined;
  const effects = {
    send: (_to: Address, message: AdmissionMessage) => void asks.push(message),
    mark,
  };
  let count = 0;
  return {
    asks,
    ask(demand: Demand, now: number) {
      count += 1;
      const found = admitAtRouter(state, demand, at(now), effects, count as RequestId);
      return found === undefined || found === "waits" ? (found ?? "admitted") : "refused";
    },
    /** Has the server respond to all pending token requests. */
    pass(now: number): readonly string[] {
      const answers: AdmissionMessage[] = [];
      const send = (_to: Address, message: AdmissionMessage) => void answers.push(message);
      for (const message of asks.splice(0)) {
        if (message.kind !== "ask-tokens") continue;
        onAskTokens(server, "router" as Address, message, at(now), { send, mark });
      }
      return answers.flatMap((message) =>
        message.kind === "tokens" ? inWords(onTokens(state, message, at(now), effects)) : [],
      );
    },
    giveUp: (now: number) => inWords(stopWaiting(state, at(now), effects)),
  };
}

const inWords = (decided: readonly AdmissionDecision[]): readonly string[] =>
  decided.map(
    ({ request, throttle }) => `${request} ${throttle === undefined ? "admitted" : "refused"}`,
  );

/** A transactional write, which is charged double and up front. */
const large: Demand = { ...write, bytes: 10 * 1_024, times: 2 };
const quietFor = 300_000;

test("an idle table serves consecutive large requests from its burst capacity", (t) => {
  const { ask, pass } = bench();
  t.is(ask(large, quietFor), "admitted", "on credit");
  t.deepEqual(pass(quietFor + 1), []);
  t.is(ask(large, quietFor + 2), "admitted", "a router holds a little");
  for (let count = 0; count < 20; count += 1) {
    const now = quietFor + 2 + 2 * count;
    t.is(ask(large, now), "waits");
    t.deepEqual(pass(now + 1), [`${count + 3} admitted`]);
  }
});

test("without burst capacity, requests wait for one token request per 100 ms and are otherwise throttled immediately", (t) => {
  const { ask, pass, asks } = bench({ burstSeconds: 0 });
  t.is(ask(large, 0), "admitted");
  pass(1);
  t.is(ask(large, 2), "waits");
  t.deepEqual(pass(3), ["2 refused"]);
  t.is(ask(large, 4), "refused");
  t.is(ask(large, 101), "refused");
  t.is(asks.length, 0);
  t.is(ask(large, 102), "waits");
  t.deepEqual(pass(103), ["5 refused"]);
});

test("a request that arrives during a token request waits for that one and then for the next", (t) => {
  const { ask, pass, asks } = bench();
  t.is(ask(large, quietFor), "admitted");
  t.is(ask(large, quietFor), "waits", "the credit is spent");
  t.is(ask(large, quietFor), "waits");
  t.is(ask(strongRead, quietFor), "admitted", "reads have their own");
  t.is(asks.length, 1);
  t.deepEqual(pass(quietFor + 1), ["2 admitted"]);
  t.deepEqual(pass(quietFor + 2), ["3 admitted"]);
});

test("if the server does not respond, the router uses its last share or throttles", (t) => {
  for (const [admissionFallback, expected] of [
    ["last-share", "admitted"],
    ["throttle", "refused"],
  ] as const) {
    const { ask, pass, giveUp } = bench({ admissionFallback });
    ask(large, quietFor);
    pass(quietFor + 1);
    ask(large, quietFor + 2);
    t.is(ask(large, quietFor + 2_100), "waits");
    t.deepEqual(giveUp(quietFor + 2_200), [], "it may still come");
    t.deepEqual(giveUp(quietFor + 2_300), [`3 ${expected}`]);
    t.deepEqual(giveUp(quietFor + 2_400), []);
  }
});
