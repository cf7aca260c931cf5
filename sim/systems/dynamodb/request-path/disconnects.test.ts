import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import type { RequestId, TransactWrite } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { mayResend } from "./disconnects.ts";
import { loadBalancer } from "./load-balancer.ts";
import { requestRouter } from "./request-router.ts";
import {
  createRoleHarness,
  get,
  halves,
  mapOf,
  put,
  type sent,
} from "./role-harness.test-helper.ts";

const config = configure();
const [near, far] = ["near", "far"] as [Address, Address];

const createBalancer = () => createRoleHarness(loadBalancer, { config, near: [near], far: [far] });
const createRouter = () =>
  createRoleHarness(requestRouter, {
    config,
    routes: mapOf(halves),
    metadata: [],
    coordinators: [near, far],
  });

const transaction: TransactWrite = {
  kind: "transact-write",
  request: 1 as RequestId,
  key: "",
  token: "token",
  actions: [{ kind: "delete", table: "t", key: "key-0", condition: undefined }],
};

/** Lists each sent message as its recipient and its error or kind. */
const listSends = (effects: Parameters<typeof sent>[0]): string[] =>
  effects.flatMap((effect) => {
    if (effect.kind !== "send") return [];
    const { to, message } = effect;
    return `${to} ${message.kind}${"reason" in message ? ` ${message.reason}` : ""}`;
  });

test("a write is resent only after a refusal, and a read after any disconnect", (t) => {
  const reasons = ["refused", "reset", "timeout"] as const;
  const listResent = (request: Parameters<typeof mayResend>[0]) =>
    reasons.filter((reason) => mayResend(request, reason));
  t.deepEqual(listResent(put(1)), ["refused"]);
  t.deepEqual(listResent(transaction), ["refused"]);
  t.deepEqual(listResent(get(1)), [...reasons]);
});

test("after a reset, a load balancer fails writes, resends reads and skips the router", (t) => {
  const balancer = createBalancer();
  balancer.deliver("client", put(1));
  balancer.deliver("client", get(2));
  t.deepEqual(balancer.disconnect("client", "reset"), []);
  t.deepEqual(listSends(balancer.disconnect(near, "reset")), [
    "client failed internal-error",
    "far get",
  ]);
  t.deepEqual(listSends(balancer.deliver("client", put(3))), ["far put"]);
});

test("a load balancer tries each refusing router once, and then rejects the write", (t) => {
  const balancer = createBalancer();
  balancer.deliver("client", put(1));
  t.deepEqual(listSends(balancer.disconnect(near, "refused")), ["far put"]);
  t.deepEqual(listSends(balancer.disconnect(far, "refused")), ["client rejected unavailable"]);
});

test("after a reset, a router fails writes and resends reads, but only those sent to that node", (t) => {
  for (const peer of ["storage-a", halves[0]!.leader!]) {
    const router = createRouter();
    for (const request of [put(1), get(2), put(3, "key-1")]) router.deliver("client", request);
    t.deepEqual(listSends(router.disconnect(peer, "reset")), [
      "client failed internal-error",
      "storage-b forward",
    ]);
  }
});

test("a router tries each refusing replica, then backs off, and finally rejects the write", (t) => {
  const router = createRouter();
  router.deliver("client", put(1));
  t.deepEqual(listSends(router.disconnect("storage-a", "refused")), ["storage-b forward"]);
  t.deepEqual(listSends(router.disconnect("storage-b", "refused")), ["storage-c forward"]);
  t.deepEqual(listSends(router.disconnect("storage-c", "refused")), []);
  t.deepEqual(listSends(router.fire("retry", ms(20))), ["storage-a forward"]);
  router.disconnect("storage-a", "refused", ms(890));
  t.deepEqual(listSends(router.fire("retry", ms(910))), ["client rejected no-leader"]);
});

test("a refused write transaction goes to another coordinator, and a reset one fails", (t) => {
  const router = createRouter();
  router.deliver("client", transaction);
  t.deepEqual(listSends(router.disconnect(near, "refused")), ["far transact-write"]);
  t.deepEqual(listSends(router.disconnect(far, "reset")), ["client failed internal-error"]);
});
