import test from "ava";
import type { Address } from "../../../../kernel/role.ts";
import { adoptMembership } from "../../../../parts/consensus/membership.ts";
import type { Ballot } from "../../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import { createLeaderHarness } from "../leader-harness.test-helper.ts";

/** Returns the responses of a follower, whose newest membership is at position 5, to a non-member's prepare. */
function respondToCandidate(committed: number): readonly string[] {
  const members = ["orders@storage-a-1", "b", "c"] as Address[];
  const { state, deliver, settle } = createLeaderHarness({}, { members });
  state.role = "follower";
  state.committed = 5 as Lsn;
  adoptMembership(state, { lsn: 5 as Lsn, members, roster: members });
  // Ballot 131 belongs to the fourth entry of the roster, which this member does not know.
  const prepare = { kind: "prepare", ballot: 131 as Ballot, committed: committed as Lsn } as const;
  return [...deliver("d", prepare), ...settle()].flatMap((effect) =>
    effect.kind === "send" && effect.to === "d" ? [effect.message.kind] : [],
  );
}

test("a member that missed a replica's addition still votes for it", (t) => {
  t.deepEqual(respondToCandidate(6), ["promised"]);
});

test("a candidate that missed its own removal is notified and gets no vote", (t) => {
  t.deepEqual(respondToCandidate(4), ["removed"]);
});
