import test from "ava";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { type Ballot, noBallot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { configure } from "../config.ts";
import type { DiskRecord, LogRecord } from "../messages/records.ts";
import type { DynamoMessage } from "../messages.ts";
import { captureGroupState } from "./checkpoint.ts";
import { replica } from "./replica.ts";

const members = ["a", "b", "c"] as Address[];
// Ballot 65 belongs to b, and ballot 130 belongs to c.
const [oldBallot, newBallot] = [65 as Ballot, 130 as Ballot];

const createRecord = (lsn: number, ballot: Ballot) =>
  ({ lsn, ballot, key: "k", value: lsn, bytes: 1, request: lsn }) as LogRecord;

/** Starts replica a with an empty disk by default. `deliver` completes the disk writes and returns the messages sent. */
function startReplica(at: number, records: readonly DiskRecord[] = []) {
  const buffer = new EffectBuffer();
  const setup = { members, config: configure({}), firstLeader: undefined };
  const state = replica.start(
    members[0]!,
    setup,
    { records, restarted: true, torn: undefined },
    at as LocalTime,
    buffer,
  );
  const handle = (event: Parameters<typeof replica.handle>[1]): readonly DynamoMessage[] => {
    buffer.clear();
    replica.handle(state, event, buffer);
    return structuredClone(buffer.effects()).flatMap((effect) => {
      if (effect.kind === "send") return effect.message as DynamoMessage;
      const isWrite = effect.kind === "persist" || effect.kind === "checkpoint";
      return isWrite
        ? handle({ kind: "persisted", record: effect.record as never, at: event.at })
        : [];
    });
  };
  const deliver = (from: string, message: DynamoMessage) =>
    handle({ kind: "message", from: from as Address, message, at: at as LocalTime });
  const createSnapshot = (ballot: Ballot, nonce?: number) =>
    ({
      kind: "copy",
      ballot,
      items: [],
      upTo: 1 as Lsn,
      records: [createRecord(1, ballot)],
      group: captureGroupState(state),
      nonce,
    }) as const;
  return { state, deliver, createSnapshot };
}

test("a wiped replica does not follow an old leader whose snapshot was delayed", (t) => {
  const { state, deliver, createSnapshot } = startReplica(500);
  // The replica may have promised the newer ballot before it lost its disk.
  t.deepEqual(deliver("b", createSnapshot(oldBallot)), []);
  t.deepEqual(deliver("b", createSnapshot(oldBallot, 100)), []);
  t.is(state.role, "recovering");
});

test("a wiped replica recovers only from responses to its current recovery", (t) => {
  const { state, deliver, createSnapshot } = startReplica(500);
  const respond = (promised: Ballot, nonce: number) =>
    ["b", "c"].flatMap((peer) => deliver(peer, { kind: "recover-answer", promised, nonce }));
  t.deepEqual(respond(oldBallot, 100), []);
  t.deepEqual(respond(newBallot, 500), [{ kind: "ask-copy", ballot: newBallot, nonce: 500 }]);
  // An earlier snapshot of the current leader lacks the records that the replica acknowledged later.
  deliver("c", createSnapshot(newBallot));
  t.is(state.role, "recovering");
  deliver("c", createSnapshot(newBallot, 500));
  t.like(state, { role: "follower", promised: newBallot });
});

test("a delayed snapshot does not discard records that a follower has acknowledged", (t) => {
  const { state, deliver, createSnapshot } = startReplica(500);
  deliver("c", createSnapshot(newBallot, 500));
  const append = {
    kind: "append",
    ballot: newBallot,
    previous: 1 as Lsn,
    previousBallot: newBallot,
    committed: 1 as Lsn,
  } as const;
  t.like(deliver("c", { ...append, records: [createRecord(2, newBallot)] }), [
    { kind: "append-ack", upTo: 2 },
  ]);
  deliver("c", { ...createSnapshot(newBallot), rebuild: true });
  t.is(state.log.last, 2 as Lsn);
});

test("a replica that restarts from a joining checkpoint rejects ballots below those of its records", (t) => {
  const { upTo, records, group } = startReplica(0).createSnapshot(newBallot);
  const checkpoint = {
    kind: "checkpoint",
    promised: noBallot,
    items: [],
    upTo,
    records,
    group,
  } as const;
  const { deliver } = startReplica(500, [checkpoint]);
  t.deepEqual(deliver("b", { kind: "prepare", ballot: oldBallot, committed: upTo }), [
    { kind: "outdated", promised: newBallot },
  ]);
});
