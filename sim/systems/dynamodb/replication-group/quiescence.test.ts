/**
 * Tests that a group finishes its commit notifications, archiving and maintenance after a write,
 * and then goes quiet.
 */

import test from "ava";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { syncProgress } from "../../../parts/consensus/membership.ts";
import { stepDown } from "../../../parts/consensus/step-down.ts";
import type { Ballot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { put, sent } from "../request-path/role-harness.test-helper.ts";
import { createGroupContext } from "./group.ts";
import { createLeaderHarness } from "./leader-harness.test-helper.ts";

type Asked = Parameters<typeof sent>[0];

const [self, near, far] = ["storage-a-1", "storage-b-1", "storage-c-1"].map(
  (node) => `orders@${node}` as Address,
) as [Address, Address, Address];
const ballot = 1 as Ballot;

/**
 * Creates the leader of a three-member group whose followers have delegated the lease and failure
 * detection to their nodes.
 */
function createIdleGroup(setup: Parameters<typeof createLeaderHarness>[1] = {}) {
  const node = "storage-a-1" as Address;
  const members = [self, near, far];
  const group = createLeaderHarness({}, { members, node, partition: "orders", ...setup });
  group.state.covered = [near, far];
  syncProgress(group.state, 0 as LocalTime);
  /** Reports that a follower has persisted the log up to `upTo`. */
  const hold = (follower: Address, upTo: number, at = 0): Asked =>
    group.deliver(follower, { kind: "append-ack", ballot, upTo: upTo as Lsn }, at) as Asked;
  const answerBeat = (follower: Address, upTo: number, at = 0): Asked => {
    const ends = { upTo: upTo as Lsn, committed: upTo as Lsn };
    const ack = { kind: "heartbeat-ack", ballot, renew: undefined, delegated: true } as const;
    return group.deliver(follower, { ...ack, ...ends }, at) as Asked;
  };
  /** Commits a write on the leader and the nearer follower. */
  const write = (request: number, at = 0): void => {
    group.ask(put(request), at);
    group.settle(at);
    hold(near, group.state.log.last, at);
  };
  const fire = (timer: string, at = 0): Asked => group.fire(timer, at) as Asked;
  return { ...group, hold, answerBeat, write, fire };
}

const receivers = (asked: Asked, kind: "heartbeat" | "commit-notice" | "append") =>
  sent(asked, kind).map(({ to }) => to);

const timers = (asked: Asked): readonly string[] =>
  asked.flatMap((effect) => (effect.kind === "set-timer" ? [effect.timer] : []));

test("the first commit after an idle period is announced by a heartbeat, and the group goes quiet once all followers respond", (t) => {
  const group = createIdleGroup();
  group.write(1);
  t.deepEqual(receivers(group.fire("commit-notice"), "heartbeat"), [near, far]);
  group.answerBeat(near, 1);
  // The other follower's response is lost, so the leader keeps resending.
  t.deepEqual(receivers(group.fire("heartbeat"), "heartbeat"), [far]);
  t.deepEqual(receivers(group.fire("heartbeat"), "heartbeat"), [far]);
  group.answerBeat(far, 1);
  const last = group.fire("heartbeat");
  t.deepEqual(receivers(last, "heartbeat"), []);
  t.false(timers(last).includes("heartbeat"));
});

test("a busy group announces commits with notices, and uses a heartbeat again after the next idle period", (t) => {
  const group = createIdleGroup();
  group.write(1);
  group.fire("commit-notice");
  group.write(2);
  t.deepEqual(receivers(group.fire("commit-notice"), "commit-notice"), [near, far]);
  for (const follower of [near, far]) group.answerBeat(follower, 2);
  group.fire("heartbeat");
  group.write(3);
  t.deepEqual(receivers(group.fire("commit-notice"), "heartbeat"), [near, far]);
});

test("a follower whose disk is merely slower than the heartbeat is not treated as missing records, but one that stays behind is", (t) => {
  const group = createIdleGroup();
  const second = 1_000_000;
  group.write(1);
  group.hold(far, 1);
  group.fire("commit-notice");
  for (const follower of [near, far]) group.answerBeat(follower, 1);
  group.fire("heartbeat");
  group.write(2, second);
  group.fire("commit-notice", second);
  t.deepEqual(receivers(group.answerBeat(far, 1, second), "append"), []);
  t.deepEqual(receivers(group.answerBeat(far, 1, 2 * second), "append"), [far]);
});

const hosted = { control: "auto-admin" as Address, archive: "archive" as Address };

test("a replica contacts the archive only until all committed records are archived", (t) => {
  const group = createIdleGroup(hosted);
  group.ask(put(1));
  group.settle();
  t.true(timers(group.hold(near, 1)).includes("archive"));
  // The archive does not respond, so the request is repeated.
  for (const _ of [1, 2]) {
    const asked = group.fire("archive");
    t.is(sent(asked, "ask-archived").length, 1);
    t.true(timers(asked).includes("archive"));
  }
  const archived = { kind: "archived", partition: "orders", upTo: 1 as Lsn, segments: [] } as const;
  group.deliver("archive", archived);
  t.deepEqual(timers(group.fire("archive")), []);
  group.ask(put(2));
  group.settle();
  t.true(timers(group.hold(near, 2)).includes("archive"));
});

test("only the leader has a scrub timer, and the next leader sets its own", (t) => {
  const group = createIdleGroup(hosted);
  group.ask(put(1));
  group.settle();
  t.true(timers(group.hold(near, 1)).includes("scrub"));
  t.false(timers(group.hold(far, 1)).includes("scrub"));
  const buffer = new EffectBuffer();
  stepDown(createGroupContext(group.state, 0 as LocalTime, buffer));
  const cancelled = buffer
    .effects()
    .flatMap((one) => (one.kind === "cancel-timer" ? one.timer : []));
  t.true(cancelled.includes("scrub") && cancelled.includes("expiry"));
  const notice = { kind: "commit-notice", ballot, committed: 1 as Lsn } as const;
  t.false(timers(group.deliver(near, notice) as Asked).includes("scrub"));
  group.state.role = "leader";
  t.true(timers(group.deliver(near, notice) as Asked).includes("scrub"));
});
