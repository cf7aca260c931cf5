import test from "ava";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { System } from "../../sim/kernel/system.ts";
import { underTest } from "../contracts/system-checks.ts";
import { createStatusReader } from "./role-status.ts";

const role = { name: "copy" } as AnyRole;
const bare = { name: "mine", settings: [] } as unknown as System;

test("a system reports status in its own terms, with no epoch if it has no elections", (t) => {
  const status = () => ({ text: "joining", state: "recovering" }) as const;
  const statusOf = createStatusReader(underTest(bare, { invariants: [], status }));
  t.deepEqual(statusOf(role, {}), { as: "joining", look: "recovering", ballot: 0, label: "" });
});

test("a system that reports no status has no timeline rows", (t) => {
  t.is(createStatusReader(bare)(role, {}), undefined);
});
