import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { Lsn } from "../replication/replicated-log.ts";
import { b, c, entry, member } from "./member.test-helper.ts";
import { onGroupMessage, onGroupPersisted } from "./member.ts";
import { propose } from "./propose.ts";
import { findNewCommitPosition } from "./quorum-commit.ts";

const ack = (ballot: number, upTo: number) =>
  ({ kind: "append-ack", ballot, upTo }) as unknown as Parameters<typeof onGroupMessage>[2];

test("a record is sent to all members at once and commits when the second one has persisted it", (t) => {
  const { state, applied, does, leads } = member();
  leads(64);
  const records = [entry(1, 64), entry(2, 64)];
  const { sent, written } = does(({ effects }) => propose(state, records, effects));
  t.deepEqual(
    sent.map(({ to, kind }) => `${kind} to ${to}`),
    ["append to b", "append to c"],
  );
  t.deepEqual(written, [{ kind: "records", records, committed: 0 as Lsn }]);

  does((context) => onGroupMessage(context, b, ack(64, 1)));
  t.deepEqual(applied, []);
  does((context) => onGroupMessage(context, c, ack(64, 2)));
  t.deepEqual(applied, [1]);
  does((context) => onGroupPersisted(context, written[0]!));
  t.deepEqual(applied, [1, 2]);
});

test("an acknowledgment for an earlier ballot is ignored", (t) => {
  const { state, applied, does, leads } = member();
  leads(128);
  does(({ effects }) => propose(state, [entry(1, 128)], effects));
  for (const peer of [b, c]) does((context) => onGroupMessage(context, peer, ack(64, 1)));
  t.deepEqual(applied, []);
});

testProp(
  "what is committed is on a majority of disks, and ends with a record of the leader's own ballot",
  [fc.nat(9), fc.nat(9), fc.nat(9), fc.integer({ min: 0, max: 9 })],
  (t, own, atB, atC, inherited) => {
    const { state, does, leads } = member();
    leads(128);
    const records = Array.from({ length: 9 }, (_, index) =>
      entry(index + 1, index < inherited ? 64 : 128),
    );
    does(({ effects }) => propose(state, records, effects));
    state.durable = own as Lsn;
    state.progress.get(b)!.persisted = atB as Lsn;
    state.progress.get(c)!.persisted = atC as Lsn;
    const second = [own, atB, atC].sort((one, other) => other - one)[1]!;
    t.is<Lsn | undefined, Lsn | undefined>(
      findNewCommitPosition(state),
      second > inherited ? (second as Lsn) : undefined,
    );
  },
);
