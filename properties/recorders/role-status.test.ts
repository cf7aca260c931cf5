import test from "ava";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { System } from "../../sim/kernel/system.ts";
import { underTest } from "../contracts/system-checks.ts";
import { createStatusReader } from "./role-status.ts";

const role = { name: "copy" } as AnyRole;
const placements = [{ address: "a", machine: "a", role, setup: {} }] as never;
const bare = { name: "mine", settings: [] } as unknown as System;
const deployment = { machines: [], placements, entry: {} };

test("a version 0.1 program reports role status through `posture`, in DynamoDB's terms", (t) => {
  const posture = () => ({ as: "waiting", ballot: 3, label: "3.b" });
  const statusOf = createStatusReader({ ...bare, posture }, deployment);
  t.deepEqual(statusOf(role, {}, 0), {
    as: "waiting",
    look: "striped",
    epoch: "ballot",
    ballot: 3,
    label: "3.b",
  });
});

test("a system reports status in its own terms, with no epoch if it has no elections", (t) => {
  const status = () => ({ text: "joining", state: "recovering" }) as const;
  const statusOf = createStatusReader(underTest(bare, { invariants: [], status }), deployment);
  t.deepEqual(statusOf(role, {}, 0), { as: "joining", look: "recovering", ballot: 0, label: "" });
});

test("a system that reports no status has no timeline rows", (t) => {
  t.is(createStatusReader(bare, deployment)(role, {}, 0), undefined);
});
