import test from "ava";
import type { CallFaultEffect } from "./call-fault.ts";
import { CallInterceptor, type CallingProcess } from "./call-interceptor.ts";
import type { CallOrigin } from "./call-record.ts";

/** Makes two calls, aims the fault at the second, and lists what happened during that call. */
async function trace(effect: CallFaultEffect, origin: CallOrigin = {}, operation = "PutItem") {
  const events: string[] = [];
  const process: CallingProcess = {
    name: "worker",
    elapsed: () => 0,
    async send() {
      events.push("send");
      return { status: 200, body: {} };
    },
    wait: async (length) => void events.push(`wait ${length}`),
    pause: async (length) => void events.push(`pause ${length}`),
    crash: (length) => void events.push(`crash ${length}`),
  };
  const interceptor = new CallInterceptor([{ ...effect, process: "worker", call: 2 }]);
  await interceptor.call(process, operation, {});
  events.length = 0;
  void interceptor
    .call(process, operation, {}, origin)
    .then(({ status, isUnanswered }) => events.push(isUnanswered ? "timeout" : `${status}`));
  await new Promise((resolve) => setImmediate(resolve));
  const { calls, appliedFaults } = interceptor;
  return { events: events.join(", "), notes: calls[1]!.notes, applied: appliedFaults.length };
}

const expectations: readonly (readonly [CallFaultEffect, string])[] = [
  [{ kind: "lose-request" }, "wait 5000, timeout"],
  [{ kind: "lose-response" }, "send, wait 5000, timeout"],
  [{ kind: "delay-request", ms: 9 }, "wait 9, send, 200"],
  [{ kind: "delay-response", ms: 9 }, "send, wait 9, 200"],
  [{ kind: "throttle" }, "wait 1, 400"],
  [{ kind: "server-error", applied: false }, "wait 1, 500"],
  [{ kind: "server-error", applied: true }, "send, 500"],
  [{ kind: "pause-process", at: "before-request", ms: 9 }, "pause 9, send, 200"],
  [{ kind: "pause-process", at: "before-response", ms: 9 }, "send, pause 9, 200"],
  [{ kind: "crash-process", at: "before-request", ms: 9 }, "crash 9"],
  [{ kind: "crash-process", at: "before-response", ms: 9 }, "send, crash 9"],
  [{ kind: "crash-process", at: "after-response", ms: 9 }, "send, crash 9, 200"],
];

test("each fault acts at its stage of the call", async (t) => {
  for (const [effect, events] of expectations)
    t.like(await trace(effect), { events, applied: 1 }, JSON.stringify(effect));
});

test("a lost response takes the client's timeout, and only a write is noted as applied", async (t) => {
  t.like(await trace({ kind: "lose-response" }, { timeoutMs: 300 }), {
    events: "send, wait 300, timeout",
    notes: ["applied, but the response was lost"],
  });
  t.deepEqual((await trace({ kind: "lose-response" }, {}, "GetItem")).notes, [
    "the response was lost",
  ]);
});

test("a fault that cannot affect its call is not counted", async (t) => {
  for (const effect of [
    { kind: "unprocessed", items: [0] },
    { kind: "short-page", maxItems: 1 },
  ] as const)
    t.deepEqual(await trace(effect), { events: "send, 200", notes: [], applied: 0 });
});

test("the first listed fault that can affect a call applies, whichever way it selects the call", async (t) => {
  const process: CallingProcess = {
    name: "worker",
    elapsed: () => 0,
    send: async () => ({ status: 200, body: {} }),
    wait: async () => {},
  };
  const request = { operation: "GetItem", position: 1, attempt: 1 };
  const byNumber = { kind: "throttle", process: "worker", call: 2 } as const;
  const byAddress = { kind: "lose-request", process: "worker", call: 1, request } as const;
  const ignored = [
    { ...byNumber, process: "other" },
    { ...byAddress, request: { ...request, attempt: 2 } },
    { ...byAddress, kind: "short-page", maxItems: 1 },
  ] as const;
  for (const faults of [
    [byNumber, byAddress],
    [byAddress, byNumber],
  ] as const) {
    const interceptor = new CallInterceptor([...ignored, ...faults]);
    await interceptor.call(process, "PutItem", {});
    await interceptor.call(process, "GetItem", {});
    t.deepEqual(interceptor.appliedFaults, [{ ...faults[0], call: 2 }]);
  }
});
