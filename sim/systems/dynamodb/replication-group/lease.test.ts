import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Forward } from "../messages/routing.ts";
import { isCurrentRedirect } from "../request-path/replica-forwarder.ts";
import type { RoutedRequest } from "../request-path/state.ts";
import { createLeaderHarness } from "./leader-harness.test-helper.ts";

test("a router can tell a standalone replica's redirect of a write from that of its retry", (t) => {
  const { state, deliver } = createLeaderHarness();
  state.role = "waiting";
  const item = { table: "orders", key: "k", value: "v", bytes: 10, condition: undefined };
  const request = { kind: "put", request: 1 as RequestId, ...item } as const;
  const forward: Forward = { kind: "forward", turn: 7, request };
  const [turn] = deliver("router", forward).flatMap((effect) =>
    effect.kind === "send" && effect.message.kind === "not-leader" ? [effect.message.turn] : [],
  );
  const target = "storage-a" as Address;
  const createPending = (latest: number) =>
    ({ stage: "sent", target, turn: latest }) as RoutedRequest;
  t.true(isCurrentRedirect(createPending(7), target, turn));
  t.false(isCurrentRedirect(createPending(8), target, turn));
});
