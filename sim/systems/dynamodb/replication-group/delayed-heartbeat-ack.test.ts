import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { syncProgress } from "../../../parts/consensus/membership.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { createLeaderHarness } from "./leader-harness.test-helper.ts";

const follower = "orders@storage-b-1" as Address;

/** `respond` delivers a heartbeat response and returns the position that the follower is known to have. */
function createLeader() {
  const { state, deliver } = createLeaderHarness(
    {},
    { members: ["orders@storage-a-1" as Address, follower] },
  );
  syncProgress(state, 0 as LocalTime);
  const respond = (committed: number, sent?: number) => {
    const ack = {
      kind: "heartbeat-ack",
      ballot: state.promised,
      renew: undefined,
      upTo: 0 as Lsn,
      committed: committed as Lsn,
    } as const;
    deliver(
      follower,
      sent === undefined ? ack : { ...ack, delegated: true, sent: sent as LocalTime },
      900,
    );
    return state.progress.get(follower)!.knownCommit as number;
  };
  return { deliver, respond };
}

test("a response from before a follower's restart does not confirm its commit position", (t) => {
  const { deliver, respond } = createLeader();
  deliver("storage-a-1", { kind: "uncovered", by: "storage-b-1" as Address }, 800);
  t.deepEqual([respond(4, 700), respond(4, 850)], [0, 4]);
});

test("a follower that restarts before it delegates its lease reports a lower commit position", (t) => {
  const { respond } = createLeader();
  t.deepEqual([respond(5), respond(3, 850)], [5, 3]);
  t.deepEqual([respond(5), respond(5, 700), respond(5, 860)], [3, 3, 5]);
});
