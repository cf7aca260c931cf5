import test from "ava";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import { b, c, entry, member } from "./member.test-helper.ts";
import { onGroupMessage } from "./member.ts";
import { installSnapshotLog, recover, shouldInstallSnapshot } from "./recovery.ts";

const answer = (promised: number) =>
  ({ kind: "recover-answer", promised: promised as Ballot, nonce: undefined }) as const;

test("a member that lost its disk queries all peers and requests a snapshot from the leader of the highest ballot", (t) => {
  const { state, does } = member();
  state.role = "recovering";
  const { sent } = does(({ effects }) => recover(state, effects));
  t.deepEqual(
    sent.map(({ to, kind }) => `${kind} to ${to}`),
    ["recover to b", "recover to c"],
  );
  // Ballot 65 belongs to b, and ballot 130 belongs to c.
  t.deepEqual(does((context) => onGroupMessage(context, b, answer(65))).sent, []);
  const asked = does((context) => onGroupMessage(context, c, answer(130)));
  t.deepEqual(asked.sent, [{ to: c, kind: "ask-copy", ballot: 130 as Ballot, nonce: undefined }]);

  const copy = { upTo: 2 as Lsn, records: [entry(3, 130)] };
  t.false(shouldInstallSnapshot(state, { ...copy, ballot: 65 as Ballot }));
  const newest = { ...copy, ballot: 130 as Ballot };
  t.true(shouldInstallSnapshot(state, newest));
  const membership = { lsn: 0 as Lsn, members: state.members, roster: state.roster };
  installSnapshotLog(state, c, newest, membership, 0 as LocalTime);
  t.like(state, { leader: c, committed: 2, matched: 3, durable: 0 });
  t.deepEqual(recordsBetween(state.log, 1, 9), copy.records);
});

test("a recovering member ignores a snapshot that is older than the one it has installed", (t) => {
  const { state } = member();
  state.role = "recovering";
  const snapshot = (upTo: number) => ({ ballot: 130 as Ballot, upTo: upTo as Lsn, records: [] });
  const membership = { lsn: 0 as Lsn, members: state.members, roster: state.roster };
  installSnapshotLog(state, c, snapshot(15), membership, 0 as LocalTime);
  t.false(shouldInstallSnapshot(state, snapshot(13)));
  t.true(shouldInstallSnapshot(state, snapshot(17)));
});

test("a follower stops relying on node heartbeats when its leader asks to recover", (t) => {
  const { state, does } = member();
  Object.assign(state, { leader: b, promised: 65, delegated: 65 });
  does((context) => onGroupMessage(context, c, { kind: "recover" }));
  t.is(state.leader, b);
  const { sent } = does((context) => onGroupMessage(context, b, { kind: "recover" }));
  t.is(state.leader, undefined);
  const membership = { lsn: 0, members: state.members, roster: state.roster };
  t.deepEqual(sent, [{ to: b, ...answer(65), membership }]);
});
