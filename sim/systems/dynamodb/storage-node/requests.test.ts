import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { configure } from "../config.ts";
import { createRoleHarness, put, routeTo, sent } from "../request-path/role-harness.test-helper.ts";
import { storageNode } from "./storage-node.ts";

test("a redirect carries the number of the forward that it responds to", (t) => {
  const route = routeTo("p", [0, 1], { leader: "self", on: ["self" as Address] });
  const node = createRoleHarness(storageNode as never, {
    config: configure(),
    peers: [],
    metadata: [],
    routes: new Map([["p", route]]),
    tables: new Map(),
  });
  const write = put(1);
  const forward = (turn: number, partition: string) =>
    node.deliver("router", { kind: "forward", turn, partition, version: 1, request: write });
  t.is(sent(forward(7, "q"), "wrong-partition")[0]?.message.turn, 7);
  forward(8, "p");
  const response = { kind: "not-leader", request: write.request, leader: undefined } as const;
  t.is(sent(node.deliver("p@self", response), "not-leader")[0]?.message.turn, 8);
});
