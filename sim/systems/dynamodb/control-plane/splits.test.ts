import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { seconds } from "../../../kernel/time.ts";
import { configure } from "../config.ts";
import type { SplitRequest } from "../messages/nodes.ts";
import { createRoleHarness, marks, sent } from "../request-path/role-harness.test-helper.ts";
import { controlPlane } from "./control-plane.ts";

const wanted = (at: string, leader = "p1@storage-a"): SplitRequest => ({
  kind: "split-wanted",
  partition: "p1",
  leader: leader as Address,
  at,
  cause: "consumption",
});

const config = configure();

const plane = () =>
  createRoleHarness(controlPlane, {
    drains: [],
    fleet: { config, nodes: [], routes: new Map(), tables: new Map() },
  });

test("a split runs in the background for minutes before the leader is told to cut over", (t) => {
  const control = plane();
  const asked = control.deliver("storage-a", wanted("5"), seconds(1));
  t.deepEqual(marks(asked), ["split-started"]);
  const timer = asked.find((effect) => effect.kind === "set-timer");
  t.like(timer, { timer: "split/p1", min: seconds(120), max: seconds(600) });
  t.deepEqual(sent(control.fire("split/p1", seconds(5)), "split-at"), [
    { to: "p1@storage-a" as Address, message: { kind: "split-at", at: "5" } },
  ]);
});

test("a partition has one split at a time, which uses the key and leader of the latest request", (t) => {
  const control = plane();
  control.deliver("storage-a", wanted("5"), seconds(1));
  t.deepEqual(control.deliver("storage-b", wanted("7", "p1@storage-b"), seconds(11)), []);
  t.deepEqual(sent(control.fire("split/p1", seconds(20)), "split-at"), [
    { to: "p1@storage-b" as Address, message: { kind: "split-at", at: "7" } },
  ]);
});

test("a split that is no longer requested is dropped", (t) => {
  const control = plane();
  control.deliver("storage-a", wanted("5"), seconds(1));
  const asked = control.fire("split/p1", seconds(200));
  t.deepEqual(marks(asked), ["split-dropped"]);
  t.deepEqual(sent(asked, "split-at"), []);
});

test("a partition can request another split after one completes", (t) => {
  const control = plane();
  control.deliver("storage-a", wanted("5"), seconds(1));
  control.fire("split/p1", seconds(5));
  t.deepEqual(marks(control.deliver("storage-a", wanted("3"), seconds(6))), ["split-started"]);
});
