import test from "ava";
import type { Ballot } from "../replication/ballot.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import { startElection } from "./election.ts";
import type { Entry } from "./entry.ts";
import { findReasonNotToServe } from "./lease.ts";
import { b, c, entry, member } from "./member.test-helper.ts";
import { onGroupMessage, onGroupPersisted, onGroupTimer } from "./member.ts";
import type { HeartbeatAck, Promised } from "./messages.ts";

const promised = (ballot: number, changes: Partial<Promised<Entry>> = {}): Promised<Entry> => ({
  kind: "promised",
  ballot: ballot as Ballot,
  records: [],
  committed: 0 as Lsn,
  leases: [],
  released: 0 as Ballot,
  ...changes,
});

/**
 * Starts an election on member `a` and makes its own promise durable, so that it sends prepares.
 */
function createCandidate() {
  const one = member();
  const { written } = one.does((context) => startElection(context));
  const asked = one.does((context) => onGroupPersisted(context, written[0]!));
  return { ...one, asked: asked.sent };
}

test("a candidate requests promises once its own is durable, and becomes leader with a majority", (t) => {
  const { state, does, asked } = createCandidate();
  t.deepEqual(
    asked.map(({ to, kind }) => `${kind} to ${to}`),
    ["prepare to b", "prepare to c"],
  );
  t.is(state.role, "candidate");
  does((context) => onGroupMessage(context, b, promised(state.promised)));
  t.is(state.role, "waiting");
});

test("a new leader takes the highest-ballot record at each position and proposes it under its own ballot", (t) => {
  const { state, does } = createCandidate();
  const records = [entry(1, 1, "older"), entry(2, 2, "newer")];
  state.candidacy!.reported.set(2, entry(2, 1, "older"));
  does((context) => onGroupMessage(context, c, promised(state.promised, { records })));
  t.deepEqual(
    recordsBetween(state.log, 1, 9).map(({ key, ballot }) => [key, ballot]),
    ["older", "newer", ""].map((key) => [key, state.promised]),
  );
});

test("a new leader waits for the old lease to expire, unless its holder released it", (t) => {
  for (const released of [0, 1]) {
    const { state, does } = createCandidate();
    const ballot = state.promised;
    const leases = [{ ballot: 1 as Ballot, left: 900_000 as Promised<Entry>["leases"][0]["left"] }];
    const told = { leases, released: released as Ballot };
    const { written } = does((context) => onGroupMessage(context, b, promised(ballot, told)));
    does((context) => onGroupPersisted(context, written[0]!));
    const granted = { ballot, renew: 0, upTo: 1, committed: 0 } as unknown as HeartbeatAck;
    does((context) => onGroupMessage(context, b, { ...granted, kind: "heartbeat-ack" }), 1_000);
    t.is(state.role, released === 1 ? "leader" : "waiting");
    does((context) => onGroupTimer(context, "serve"), 900_000);
    t.is(state.role, "leader");
    t.is(findReasonNotToServe(state, state.leaseEnd), "no-lease");
  }
});

test("a follower promises a higher ballot, reports its lease, and rejects a lower ballot", (t) => {
  const { does } = member();
  const beat = { kind: "heartbeat", ballot: 65, committed: 0, last: 0, renew: 5 } as const;
  const { written } = does((context) => onGroupMessage(context, b, beat as never));
  does((context) => onGroupPersisted(context, written[0]!));
  does((context) => onGroupMessage(context, b, beat as never));
  const prepare = (ballot: number) => ({ kind: "prepare", ballot, committed: 0 }) as never;
  const promise = does((context) => onGroupMessage(context, c, prepare(130)));
  t.deepEqual(promise.sent, []);
  const { sent } = does((context) => onGroupPersisted(context, promise.written[0]!), 500_000);
  t.like(sent[0], { to: c, kind: "promised", leases: [{ ballot: 65, left: 1_500_000 }] });
  const late = does((context) => onGroupMessage(context, b, prepare(129)));
  t.like(late.sent[0], { to: b, kind: "outdated", promised: 130 });
});
