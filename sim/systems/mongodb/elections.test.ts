/**
 * Tests which member is elected. Unless stated otherwise, the primary has just failed and the
 * others have not noticed yet.
 */

import test from "ava";
import { seconds } from "../../kernel/time.ts";
import { getOpTimeLsn } from "./optime.ts";
import { replicaSet } from "./replica-set.test-helper.ts";

const upTo = (term: number, last: number) => ({ history: [[term, last]] as const });

/** Disables chaining, so that no secondary catches up from another before an election. */
const alone = { chaining: false };

test("the first member to time out is elected, 10 to 11.5 s after it last heard from the primary", (t) => {
  const set = replicaSet({ a: upTo(5, 100), b: { ...upTo(5, 100), late: 1 }, c: upTo(5, 100) });
  set.kill("a");
  set.run(9.9);
  t.deepEqual(set.primaries(), []);
  // The winner accepts writes after the step-up time of 0.1 s.
  set.run(0.2);
  t.deepEqual(set.primaries(), []);
  set.run(0.1);
  t.deepEqual(set.primaries(), ["c"]);
});

test("no member votes for a candidate that is behind, and a dry run does not increase the term", (t) => {
  const set = replicaSet(
    { a: upTo(5, 101), b: upTo(5, 100), c: { ...upTo(5, 101), late: 1 } },
    alone,
  );
  set.kill("a");
  set.run(11);
  t.true(set.marks.includes("b dry-run"));
  t.is(set.state("c").term, 5);
  set.run(1);
  t.deepEqual(set.primaries(), ["c"]);
});

test("a later term wins over a longer oplog", (t) => {
  const ahead = {
    history: [
      [4, 99],
      [5, 100],
    ] as const,
    late: 1,
  };
  const set = replicaSet({ a: upTo(4, 99), b: upTo(4, 200), c: ahead }, alone);
  set.kill("a");
  set.run(12);
  t.deepEqual(set.primaries(), ["c"]);
});

test("a member with priority 0 votes but never starts an election", (t) => {
  const b = { ...upTo(5, 100), priority: 0 };
  const set = replicaSet({ a: upTo(5, 100), b, c: { ...upTo(5, 100), late: 1 } });
  set.kill("a");
  set.run(12);
  t.deepEqual(set.primaries(), ["c"]);
  t.false(set.marks.includes("b dry-run"));
});

test("if the most advanced member cannot be elected, there is no primary until another catches up", (t) => {
  const c = { ...upTo(5, 200), priority: 0 };
  const set = replicaSet({ a: upTo(5, 200), b: upTo(5, 100), c }, alone);
  set.kill("a");
  set.run(30);
  t.deepEqual(set.primaries(), []);
  const chained = replicaSet({ a: upTo(5, 200), b: upTo(5, 100), c });
  chained.kill("a");
  chained.run(12);
  t.deepEqual(chained.primaries(), ["b"]);
  t.true(getOpTimeLsn(chained.state("b").last) > 200);
});

test("of two members with higher priority than the primary, only the highest takes over, after 10 s", (t) => {
  const set = replicaSet(
    { a: { priority: 1 }, b: { priority: 3 }, c: { priority: 2 } },
    { noopInterval: seconds(60) },
  );
  set.run(11);
  t.deepEqual(set.primaries(), ["a"]);
  set.run(5);
  t.deepEqual(set.primaries(), ["b"]);
  set.run(30);
  t.deepEqual(set.primaries(), ["b"]);
  t.false(set.marks.includes("c priority-takeover"));
});

test("the member with the second-highest priority takes over after 20 s if the highest is down", (t) => {
  const set = replicaSet(
    { a: { priority: 1 }, b: { priority: 3 }, c: { priority: 2 } },
    { noopInterval: seconds(60) },
  );
  set.kill("b");
  set.run(20);
  t.deepEqual(set.primaries(), ["a"]);
  set.run(5);
  t.deepEqual(set.primaries(), ["c"]);
});

test("the jitter of a takeover is at most 15% of one election timeout, regardless of rank", (t) => {
  const set = replicaSet(
    { a: { priority: 1 }, b: { priority: 3 }, c: { priority: 2, late: 1 } },
    { noopInterval: seconds(60) },
  );
  set.kill("b");
  // The takeover is planned in the heartbeat round at 2 s, and starts 20 s + 1.5 s later.
  set.run(23.4);
  t.false(set.marks.includes("c priority-takeover"));
  set.run(0.2);
  t.true(set.marks.includes("c priority-takeover"));
});

test("electing a primary needs a majority, which two of five and two of four are not", (t) => {
  const five = replicaSet({ a: {}, b: {}, c: {}, d: {}, e: {} });
  five.run(3);
  for (const name of ["a", "b", "c"]) five.kill(name);
  five.run(30);
  t.deepEqual(five.primaries(), []);
  const four = replicaSet({ a: {}, b: {}, c: {}, d: {} });
  four.run(3);
  for (const one of ["a", "b"]) for (const other of ["c", "d"]) four.cut(one, other);
  four.run(30);
  t.deepEqual(four.primaries(), []);
});

test("an arbiter that sees a healthy primary does not vote for a candidate of equal priority", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: { isArbiter: true } });
  set.run(3);
  set.cut("a", "b");
  set.run(30);
  t.deepEqual(set.primaries(), ["a"]);
  t.true(set.marks.includes("b dry-run"));
});

test("an arbiter votes for a candidate of higher priority", (t) => {
  const set = replicaSet({ a: { priority: 1 }, b: { priority: 2 }, c: { isArbiter: true } });
  set.run(3);
  set.cut("a", "b");
  set.run(30);
  t.deepEqual(set.primaries(), ["b"]);
});

test("a candidate with an older configuration is rejected", (t) => {
  const b = { ...upTo(5, 100), configVersion: 1 };
  const c = { ...upTo(5, 100), configVersion: 2, late: 1 };
  const set = replicaSet({ a: upTo(5, 100), b, c });
  set.kill("a");
  set.run(11);
  t.deepEqual(set.primaries(), []);
  set.run(1);
  t.deepEqual(set.primaries(), ["c"]);
});

test("a primary keeps its role if it reaches a secondary only through another one", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} });
  set.run(3);
  set.cut("a", "b");
  // The write keeps b from winning the dry run that it starts before it changes its sync source.
  set.ask("a", { kind: "put", value: 1 });
  set.run(60);
  t.deepEqual(set.primaries(), ["a"]);
  t.false(set.marks.includes("b election-started"));
  t.is(set.state("b").source as string, "c");
  t.is(set.state("b").last, set.state("a").last);
});

test("a planned step-down lets an up-to-date secondary start an election immediately", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} }, { stepDownAt: seconds(5) });
  set.run(4.9);
  t.deepEqual(set.primaries(), ["a"]);
  // The winner accepts writes after the step-up time of 0.1 s.
  set.run(0.2);
  t.deepEqual(set.primaries(), []);
  set.run(0.1);
  t.deepEqual(set.primaries(), ["b"]);
});

test("a member that is ahead of a new primary that cannot catch up takes over after 30 s", (t) => {
  const [behind, last] = [upTo(5, 100), { ...upTo(5, 200), late: 1 }];
  const set = replicaSet(
    { a: behind, b: behind, c: { ...behind, late: 1 }, d: { ...behind, late: 1 }, e: last },
    alone,
  );
  set.kill("a");
  set.lose("tail", "e");
  set.run(12);
  t.true(set.marks.includes("b catching-up"));
  t.deepEqual(set.primaries(), []);
  set.run(32);
  t.deepEqual(set.primaries(), ["e"]);
});
