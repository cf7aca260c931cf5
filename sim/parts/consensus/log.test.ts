import test from "ava";
import type { Ballot } from "../replication/ballot.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { b, entry, member } from "./member.test-helper.ts";
import { onGroupMessage, onGroupPersisted } from "./member.ts";
import type { Append } from "./messages.ts";

const append = (
  previous: number,
  previousBallot: number,
  records: readonly Entry[],
): Append<Entry> => ({
  kind: "append",
  ballot: 192 as Ballot,
  previous: previous as Lsn,
  previousBallot: previousBallot as Ballot,
  records,
  committed: 0 as Lsn,
});

test("a follower appends records that continue its log and acknowledges them once they are durable", (t) => {
  const { does } = member();
  const first = does((context) => onGroupMessage(context, b, append(0, 0, [entry(1, 192)])));
  t.deepEqual(first.sent, []);
  t.deepEqual(
    first.written.map(({ kind }) => kind),
    ["promise", "records"],
  );
  const { sent } = does((context) => onGroupPersisted(context, first.written[1]!));
  t.like(sent[0], { to: b, kind: "append-ack", upTo: 1 });
});

test("a follower rejects records that follow a gap or a record from another leader", (t) => {
  const { does } = member();
  does((context) => onGroupMessage(context, b, append(0, 0, [entry(1, 192), entry(2, 192)])));
  for (const misfit of [append(3, 192, [entry(4, 192)]), append(2, 64, [entry(3, 192)])]) {
    const { sent, written } = does((context) => onGroupMessage(context, b, misfit));
    t.like(sent[0], { kind: "append-refused", have: 2 });
    t.deepEqual(written, []);
  }
});

test("a new leader's record replaces an old one, and only its first record truncates the log", (t) => {
  const { state, does } = member();
  const logged = () => recordsBetween(state.log, 1, 9).map(({ lsn, ballot }) => `${lsn}:${ballot}`);
  does((context) => {
    onGroupMessage(context, b, append(0, 0, [entry(1, 64), entry(2, 64), entry(3, 64)]));
    onGroupMessage(context, b, append(0, 0, [entry(1, 192)]));
  });
  t.deepEqual(logged(), ["1:192", "2:64", "3:64"]);
  does((context) => onGroupMessage(context, b, append(1, 192, [entry(2, 192, "")])));
  t.deepEqual(logged(), ["1:192", "2:192"]);
});
