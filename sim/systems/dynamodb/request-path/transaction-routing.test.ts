import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import type { RequestId, TransactGet } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { requestRouter } from "./request-router.ts";
import { createRoleHarness, halves, mapOf, marks, sent } from "./role-harness.test-helper.ts";

const near = "coordinator-a-1" as Address;
const far = "coordinator-b-1" as Address;

const router = (coordinators: readonly Address[]) =>
  createRoleHarness(requestRouter, {
    config: configure(),
    routes: mapOf(halves),
    metadata: [],
    ...(coordinators.length === 0 ? {} : { coordinators }),
  });

const reading = (request: number): TransactGet => ({
  kind: "transact-get",
  request: request as RequestId,
  key: "",
  items: [{ table: "t", key: "key-0" }],
});

const done = (request: number) =>
  ({
    kind: "done",
    request: request as RequestId,
    value: undefined,
    version: 0,
    units: 2,
  }) as const;

test("a transaction goes to a coordinator in the same zone, and the response returns to the client", (t) => {
  const one = router([near, far]);
  t.deepEqual(
    sent(one.deliver("client", reading(1)), "transact-get").map(({ to }) => to),
    [near],
  );
  t.deepEqual(sent(one.deliver(near, done(1)), "done"), [
    { to: "client" as Address, message: done(1) },
  ]);
});

test("a duplicate of a pending transaction does not reach a coordinator", (t) => {
  const one = router([near, far]);
  one.deliver("client", reading(1));
  t.deepEqual(one.deliver("client", reading(1)), []);
});

test("another zone's coordinator is used while one is unresponsive, and the first is tried again later", (t) => {
  const one = router([near, far]);
  one.deliver("client", reading(1));
  const swept = one.fire("transactions", ms(1_200));
  t.deepEqual(marks(swept), ["coordinator-silent"]);
  t.is(sent(swept, "failed")[0]?.to, "client" as Address);
  const reached = (request: number, at: number) =>
    sent(one.deliver("client", reading(request), at), "transact-get")[0]?.to;
  t.is(reached(2, ms(1_300)), far);
  t.is(reached(3, seconds(7)), near);
});

test("a fleet without coordinators rejects transactions", (t) => {
  const [answer] = sent(router([]).deliver("client", reading(1)), "rejected");
  t.is(answer?.message.reason, "unsupported");
});
