import test from "ava";
import type { Address } from "../../kernel/role.ts";
import { seconds } from "../../kernel/time.ts";
import { type Ballot, noBallot } from "../replication/ballot.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import { onAskTimeout, onDetect } from "./detection.ts";
import { onPromised, requestPromises, startElection } from "./election.ts";
import type { Entry } from "./entry.ts";
import { beginHandOver } from "./hand-over.ts";
import { putRecord } from "./log.ts";
import { a, b, c, entry, member } from "./member.test-helper.ts";

/** Elects a member that has `own` in its log, with one promise that reports `records`. */
function elect(
  own: readonly Entry[],
  committed: number,
  records: readonly Entry[],
  peerCommitted = 0,
) {
  const { state, does } = member();
  for (const record of own) putRecord(state, record);
  state.committed = committed as Lsn;
  state.highest = 500 as Ballot;
  does(startElection);
  does(requestPromises);
  const promise = {
    kind: "promised",
    ballot: state.promised,
    records,
    committed: peerCommitted as Lsn,
    leases: [],
    released: noBallot,
  } as const;
  does((context) => onPromised(context, b, promise));
  return {
    role: state.role,
    keys: recordsBetween(state.log, 1, state.log.last).map(({ key }) => key),
  };
}

const reproposed = { ...entry(1, 192, ""), origin: 128 as Ballot };

test("a new leader does not inherit the rest of a log that an earlier leader replaced", (t) => {
  t.deepEqual(elect([entry(1, 128, "")], 0, [entry(1, 64), entry(2, 64)]).keys, ["", ""]);
  t.deepEqual(elect([entry(1, 128, "")], 1, [entry(2, 64)]).keys, ["", ""]);
});

test("a new leader inherits a record whose predecessor was merely re-proposed", (t) => {
  t.deepEqual(elect([reproposed], 0, [entry(1, 128, ""), entry(2, 128)]).keys, ["", "x", ""]);
});

test("a follower keeps a leader's records when that leader's first record is proposed again", (t) => {
  const { state } = member();
  for (const record of [entry(1, 128, ""), entry(2, 128), reproposed]) putRecord(state, record);
  t.is(state.log.last, 2 as Lsn);
});

test("a candidate does not substitute its own records for committed ones that a voter has trimmed", (t) => {
  t.is(elect([entry(1, 64, "stale")], 0, [entry(2, 128)], 2).role, "follower");
  t.is(elect([entry(1, 64, "stale")], 0, [entry(1, 128, ""), entry(2, 128)], 2).role, "waiting");
});

test("an elected candidate steps down if the inherited records exclude it from the group", (t) => {
  const change = (lsn: number, members: readonly Address[]): Entry => ({
    ...entry(lsn, 64, "members"),
    order: { kind: "membership", members, roster: [a, b, c] },
  });
  const added = [change(1, [b]), change(2, [a, b])];
  t.is(elect(added, 1, []).role, "waiting");
  // A later leader replaced the record that added the candidate.
  t.deepEqual(elect(added, 1, [entry(2, 128, "")], 2), {
    role: "follower",
    keys: ["members", "", ""],
  });
  // The candidate never received the record that removed it.
  t.is(elect(added, 2, [change(3, [b])]).role, "follower");
});

test("a leader picks another successor after one has ignored its handover", (t) => {
  const { does, leads } = member();
  const successors = [64, 128].map((ballot) => {
    leads(ballot);
    return does(beginHandOver).sent[0]?.to;
  });
  t.deepEqual(successors, [b, c]);
});

/** Returns a former leader that takes `b` for its successor, although `b` missed the handover. */
function loseHandOver() {
  const former = member();
  former.leads(64);
  Object.assign(former.state, { role: "follower", leader: b });
  const listAsked = () => former.does(onDetect, seconds(60)).sent.map(({ to }) => to);
  return { ...former, listAsked };
}

test("a former leader whose pre-vote got no majority also asks its successor", (t) => {
  const { does, listAsked } = loseHandOver();
  t.deepEqual(listAsked(), [c]);
  does(onAskTimeout, seconds(60));
  t.deepEqual(listAsked(), [b, c]);
});

test("a drained leader contacts all its peers if its successor stays silent", (t) => {
  const { state, listAsked } = loseHandOver();
  state.draining = true;
  t.deepEqual(listAsked(), [b, c]);
});
