/** Feeds hand-written steps to invariants, for cases that a short run cannot stage. */

import test from "ava";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { append, emptyLog, type Lsn } from "../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type { Invariant, Step, World } from "../../contracts/property.ts";
import { propagatedPositionsAreDurable } from "./detailed-invariants/propagated-positions-are-durable.ts";
import { recordsCommitInBallotOrder } from "./detailed-invariants/records-commit-in-ballot-order.ts";
import { writeTimestampsFollowReads } from "./detailed-invariants/write-timestamps-follow-reads.ts";
import { acknowledgedIsDurable } from "./invariants/acknowledged-is-durable.ts";
import { leaderHasAllCommitted } from "./invariants/leader-has-all-committed.ts";
import { logsAgree } from "./invariants/logs-agree.ts";
import { oneMembershipChangeAtATime } from "./invariants/one-membership-change-at-a-time.ts";

const toStep = (fields: object) => ({ ...fields, by: () => fields }) as unknown as Step;

function createStep(
  address: string,
  fields: object,
  records: readonly object[] = [],
  effects: readonly object[] = [],
  event: object = { kind: "timer" },
): Step {
  const log = emptyLog<LogRecord>(1 as Lsn);
  for (const record of records) append(log, record as LogRecord);
  const state = { setup: {}, role: "follower", committed: 0, leaseEnd: 0, log, ...fields };
  const actor = { address, state, clock: 0 };
  return toStep({ actor, event, effects });
}

function findViolation(invariant: Invariant, steps: readonly Step[]): string {
  const watcher = invariant.watch({ now: 0 } as World);
  return steps.flatMap((step) => (watcher.of?.(step) ?? watcher).after(step) ?? [])[0] ?? "holds";
}

const write = (lsn: number, ballot: number, fields = {}) => ({
  lsn,
  ballot,
  request: lsn,
  key: "k",
  ...fields,
});
const persist = (...records: readonly object[]) => [
  { kind: "persist", record: { kind: "records", records } },
];

test("a left-over record is found although its leader stepped down in the step that created it", (t) => {
  const [leftOver, newer] = [write(2, 65), write(1, 130)];
  const steps = [
    createStep("a", { promised: 65 }, [], persist(leftOver)),
    createStep("b", { promised: 130, role: "leader" }, [], persist(newer)),
    createStep("b", { promised: 130, role: "leader", committed: 2 }, [newer, leftOver]),
  ];
  t.regex(findViolation(recordsCommitInBallotOrder, steps), /left over from a replaced log/);
});

test("a new leader must have what its predecessor committed while it handed over", (t) => {
  const serving = { role: "leader", leaseEnd: 10, committed: 1 };
  const steps = [
    createStep("a", serving),
    createStep("a", { committed: 2 }),
    createStep("b", serving),
  ];
  t.regex(
    findViolation(leaderHasAllCommitted, steps),
    /an earlier leader had committed position 2/,
  );
});

test("logs disagree if they have different members or prepared transactions at one position", (t) => {
  for (const [one, other] of [
    [
      { order: { kind: "membership", members: ["a"] } },
      { order: { kind: "membership", members: ["b"] } },
    ],
    [{ extras: { transaction: { id: "t" } } }, {}],
  ]) {
    const steps = [
      createStep("a", { committed: 1 }, [write(1, 65, one)]),
      createStep("b", { committed: 1 }, [write(1, 65, other)]),
    ];
    t.regex(findViolation(logsAgree, steps), /was already committed/);
  }
});

test("a membership change needs a commit of the leader's own ballot, and keeps three members", (t) => {
  const change = (promised: number, members: readonly string[]) => {
    const initial = { lsn: 0, members: ["a", "b", "c"] };
    const state = { role: "leader", promised, committed: 1 };
    const record = write(2, promised, { order: { kind: "membership", members } });
    return findViolation(oneMembershipChangeAtATime, [
      createStep("a", { ...state, memberships: [initial] }),
      createStep(
        "a",
        { ...state, memberships: [initial, { lsn: 2, members }] },
        [write(1, 65), record],
        persist(record),
      ),
    ]);
  };
  t.is(change(65, ["a", "b", "c", "d"]), "holds");
  t.regex(change(130, ["a", "b", "c", "d"]), /before it had committed a record of its own ballot/);
  t.regex(change(65, ["a", "b"]), /left 2 members/);
});

test("a new leader must order writes after its predecessor's reads while clocks agree", (t) => {
  const read = {
    kind: "message",
    message: { kind: "forward", request: { kind: "read-part", request: 7, key: "k", stamp: 200 } },
  };
  const steps = [
    createStep(
      "a",
      { promised: 65 },
      [],
      [{ kind: "send", message: { kind: "done", request: 7 } }],
      read,
    ),
    createStep("b", { promised: 130, committed: 1 }, [write(1, 130, { extras: { stamp: 100 } })]),
  ];
  t.regex(findViolation(writeTimestampsFollowReads, steps), /after a read with timestamp 200/);
});

test("a write that committed before the group grew needs only a majority of the earlier members", (t) => {
  const record = write(1, 65);
  const [three, four] = [
    ["a", "b", "c"],
    ["a", "b", "c", "d"],
  ];
  const respond = [{ kind: "send", message: { kind: "done", request: 1, version: 1 } }];
  const acknowledge = (holders: readonly string[], committed: number) => {
    const starts = holders.map((address) => {
      const actor = {
        ...createStep(address, { members: three }).actor,
        disk: [{ kind: "records", records: [record] }],
      };
      return toStep({ actor, effects: [] });
    });
    return findViolation(acknowledgedIsDurable, [
      ...starts,
      createStep("a", { members: four, committed }, [record]),
      createStep("a", { members: four, committed: 1 }, [record], respond),
    ]);
  };
  t.is(acknowledge(["a", "b"], 1), "holds");
  t.regex(acknowledge(["a"], 1), /before a majority had it on disk/);
  t.regex(acknowledge(["a", "b"], 0), /before a majority had it on disk/);
});

test("a joining replica's log is checked against the GSIs once its transfer has ended", (t) => {
  const indexes = [{ name: "by-color", key: "color" }];
  const setup = { table: "t", partition: "p", derived: { table: { name: "t", indexes } } };
  const record = write(1, 65, {
    key: itemKey("k"),
    value: 1,
    extras: { attributes: { color: "red" } },
  });
  const join = (fields: object) =>
    findViolation(propagatedPositionsAreDurable, [
      createStep("a", { setup, committed: 1 }, [record]),
      createStep("d", { setup, log: emptyLog(2 as Lsn), ...fields }),
    ]);
  t.is(join({ role: "joining" }), "holds");
  t.is(join({ consumerPositions: new Map([["t/by-color deleted", 1]]) }), "holds");
  t.regex(
    join({ consumerPositions: new Map([["t/by-color", 1]]) }),
    /t\/by-color has only position 0 on/,
  );
  t.regex(join({}), /would resume t\/by-color at position 1 .* its log starts at position 2/);
});
