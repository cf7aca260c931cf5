import test from "ava";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import { putRecord } from "./log.ts";
import { a, b, c, entry, member } from "./member.test-helper.ts";
import { findMembershipChangeBlocker } from "./membership.ts";
import { proposeGroupChange } from "./propose.ts";
import { findNewCommitPosition } from "./quorum-commit.ts";

const d = "d" as Address;
const joined = {
  ...entry(1, 64, "members"),
  order: { kind: "membership", members: [a, b, c, d], roster: [a, b, c, d] },
} as const;

test("a membership takes effect when it is logged, and the next change waits until it is committed", (t) => {
  const { state, does, leads } = member();
  leads(64);
  t.is(findMembershipChangeBlocker(state), undefined);
  does(({ effects }) => proposeGroupChange(state, joined, 0 as LocalTime, effects));
  t.deepEqual(state.members, [a, b, c, d]);
  t.deepEqual([...state.progress.keys()], [b, c, d]);
  t.is(findMembershipChangeBlocker(state), "not-settled");

  // Two of four members are not a majority.
  state.durable = 1 as Lsn;
  state.progress.get(b)!.persisted = 1 as Lsn;
  t.is(findNewCommitPosition(state), undefined);
  state.progress.get(d)!.persisted = 1 as Lsn;
  t.is(findNewCommitPosition(state), 1 as Lsn);
});

test("a membership change that is missing from a new leader's log is discarded", (t) => {
  const { state } = member();
  putRecord(state, joined);
  t.deepEqual(state.peers, [b, c, d]);
  putRecord(state, entry(1, 128, ""));
  t.deepEqual(state.peers, [b, c]);
});
