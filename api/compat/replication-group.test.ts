import test from "ava";
import { EffectBuffer } from "../../sim/kernel/effect-buffer.ts";
import type { Address } from "../../sim/kernel/role.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import type { Ballot } from "../../sim/parts/replication/ballot.ts";
import { createLeaderHarness } from "../../sim/systems/dynamodb/replication-group/leader-harness.test-helper.ts";
import { onPrepare, stepDown } from "./replication-group.ts";

test("the replication group handlers keep their released signature of state, time and effects", (t) => {
  const { state } = createLeaderHarness();
  const buffer = new EffectBuffer();
  const prepare = { kind: "prepare", ballot: 64 as Ballot, committed: state.committed } as const;
  onPrepare(state, "orders@storage-b-1" as Address, prepare, 5 as LocalTime, buffer);
  t.is(state.promised, prepare.ballot);
  t.is(state.role, "follower");
  state.role = "leader";
  stepDown(state, 7 as LocalTime, buffer);
  t.is(state.leaseEnd, 7 as LocalTime);
});
