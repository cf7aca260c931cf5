import test from "ava";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import { b, c, member } from "./member.test-helper.ts";
import { onGroupMessage } from "./member.ts";
import { registerSettings } from "./register.test-helper.ts";

const { failureDetectionTimeout, leaderLease } = registerSettings;

/** Creates a follower of `b`. Times are fractions of the detection timeout. */
function createFollower() {
  const { state, does } = member();
  const position = { ballot: 1 as Ballot, committed: 0 as Lsn, last: 0 as Lsn };
  return {
    state,
    /** Delivers heartbeats and returns the times at which the follower queried its peer. */
    receive: (times: readonly number[], getExpiry: (time: number) => number | undefined) =>
      times.filter((time) => {
        const leaseExpiredAt = getExpiry(time) as LocalTime | undefined;
        const beat = { kind: "heartbeat", renew: undefined, leaseExpiredAt, ...position } as const;
        const { sent } = does(
          (context) => onGroupMessage(context, b, beat),
          time * failureDetectionTimeout,
        );
        return sent.some(({ kind }) => kind === "ask-leader-health");
      }),
    reportHealth: (time: number) =>
      does(
        (context) => onGroupMessage(context, c, { kind: "ask-leader-health" }),
        time * failureDetectionTimeout,
      ).sent[0],
  };
}

test("a follower suspects a leader whose lease stays expired, and later heartbeats do not stop it", (t) => {
  const { state, receive } = createFollower();
  t.deepEqual(
    receive([0, 0.5, 1, 1.5], () => 0),
    [1],
  );
  t.is(state.role, "asking");
  receive([2], () => undefined);
  t.is(state.role, "follower");
});

test("a follower does not suspect a leader that renews its lease between heartbeats", (t) => {
  t.deepEqual(
    createFollower().receive([0, 0.5, 1, 1.5, 2], (time) => time),
    [],
  );
});

test("time without heartbeats does not count, because the follower granted no lease in it", (t) => {
  t.deepEqual(
    createFollower().receive([0, 5, 5.5, 6], () => 0),
    [6],
  );
});

test("a member reports a leader whose lease stays expired as unhealthy", (t) => {
  const { state, receive, reportHealth } = createFollower();
  // A draining member starts no election itself.
  state.draining = true;
  receive([0, 0.5], () => 0);
  t.like(reportHealth(0.5), { healthy: true });
  receive([1], () => 0);
  t.like(reportHealth(1), { healthy: false });
});

test("a grant that has expired on arrival does not renew the lease", (t) => {
  const { state, does, leads } = member();
  leads(1);
  const { leaseEnd, promised: ballot, committed } = state;
  const renew = 0 as LocalTime;
  const ack = { kind: "heartbeat-ack", ballot, renew, upTo: committed, committed } as const;
  does((context) => onGroupMessage(context, b, ack), leaderLease);
  t.is(state.leaseEnd, leaseEnd);
  does((context) => onGroupMessage(context, b, ack), 1);
  t.true(state.leaseEnd > leaseEnd);
});
