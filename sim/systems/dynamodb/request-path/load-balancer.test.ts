import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { loadBalancer } from "./load-balancer.ts";
import { createRoleHarness, get, marks, put, sent } from "./role-harness.test-helper.ts";

const near = ["router-a-1", "router-a-2"] as Address[];
const far = ["router-b-1"] as Address[];

const balancer = (routers: readonly Address[] = near) =>
  createRoleHarness(loadBalancer, { config: configure(), near: routers, far });

const done = (request: number) =>
  ({ kind: "done", request: request as RequestId, value: 1, version: 1, units: 1 }) as const;

type Balancer = ReturnType<typeof balancer>;

const routerOf = (one: Balancer, request: number, at = 0): Address | undefined =>
  sent(one.deliver("client", get(request), at), "get")[0]?.to;

test("requests are distributed round-robin over the routers of the same zone only", (t) => {
  const one = balancer();
  const routers = [1, 2, 3, 4].map((request) => routerOf(one, request));
  t.deepEqual(routers, [...near, ...near]);
});

test("a response is relayed to its client exactly once", (t) => {
  const one = balancer();
  const router = routerOf(one, 1)!;
  t.deepEqual(sent(one.deliver(router, done(1)), "done"), [
    { to: "client" as Address, message: done(1) },
  ]);
  t.deepEqual(one.deliver(router, done(1)), []);
});

test("a request is forwarded with its size", (t) => {
  const asked = balancer().deliver("client", put(1));
  t.deepEqual(
    asked.map((effect) => (effect.kind === "send" ? effect.bytes : undefined)),
    [100, undefined],
  );
});

test("a duplicate of a pending request does not go to a second router", (t) => {
  const one = balancer();
  routerOf(one, 1);
  t.is(routerOf(one, 1), undefined);
});

test("an unresponsive router is skipped until it passes a health check", (t) => {
  const one = balancer();
  const silent = routerOf(one, 1)!;
  t.deepEqual(marks(one.fire("sweep", ms(1_100))), []);
  t.deepEqual(marks(one.fire("sweep", ms(1_200))), ["router-silent"]);
  const during = [2, 3, 4].map((request) => routerOf(one, request, ms(1_300)));
  t.false(during.includes(silent));
  const later = one.deliver("client", get(7), ms(6_200));
  t.is(sent(later, "health-check")[0]?.to, silent);
  t.false([8, 9].some((request) => routerOf(one, request, ms(6_200)) === silent));
  one.deliver(silent, { kind: "healthy" }, ms(6_200));
  const afterwards = [5, 6].map((request) => routerOf(one, request, ms(6_200)));
  t.true(afterwards.includes(silent));
});

test("a router that misses one request but responds to others is not skipped", (t) => {
  const one = balancer(["router-a-1"] as Address[]);
  routerOf(one, 1);
  routerOf(one, 2, ms(10));
  one.deliver("router-a-1", done(2), ms(12));
  t.deepEqual(marks(one.fire("sweep", ms(1_200))), []);
});

test("a request that times out fails with an unknown outcome", (t) => {
  const one = balancer();
  routerOf(one, 1);
  t.deepEqual(sent(one.fire("sweep", ms(1_200)), "failed"), [
    { to: "client", message: { kind: "failed", request: 1, reason: "no-answer" } },
  ]);
  t.is(one.state.pending.size, 0);
});

test("a balancer that reaches no router stays silent, and checks them without traffic", (t) => {
  const one = balancer([]);
  routerOf(one, 1);
  t.deepEqual(sent(one.fire("sweep", ms(1_200)), "failed"), []);
  t.is(sent(one.fire("sweep", ms(6_200)), "health-check")[0]?.to, far[0]);
  one.deliver(far[0]!, { kind: "healthy" }, ms(6_201));
  t.is(sent(one.fire("sweep", ms(6_500)), "failed").length, 1);
});

test("other zones' routers are used if none in the zone is available, and a response makes a router available again", (t) => {
  const one = balancer(["router-a-1"] as Address[]);
  routerOf(one, 1);
  one.fire("sweep", ms(1_200));
  t.is(routerOf(one, 2, ms(1_300)), far[0]);
  one.deliver("router-a-1", done(1), ms(1_400));
  t.is(routerOf(one, 3, ms(1_500)), "router-a-1" as Address);
});

test("the balancer takes ten microseconds per message in each direction", (t) => {
  const setup = { config: configure(), near, far };
  t.is(loadBalancer.serviceTime?.(get(1), setup), ms(0.01));
  t.is(loadBalancer.serviceTime?.(done(1), setup), ms(0.01));
});
