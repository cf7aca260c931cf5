import test from "ava";
import { createStreams } from "../random/random.ts";
import { DiskLog } from "./disk-log.ts";

const random = createStreams(1)("disk-log.test");

/** Creates a log with `flushed` durable records and `writing` in-progress writes. */
function createLog(flushed: number, writing: number): DiskLog {
  const log = new DiskLog([]);
  for (let n = 1; n <= flushed + writing; n++) log.append(n, false);
  for (let n = 1; n <= flushed; n++) log.flush(false);
  return log;
}

test("a log reports each period in which it holds falsely flushed records", (t) => {
  const events: string[] = [];
  const log = new DiskLog([], {
    beginFalseFlushes: () => events.push("held"),
    endFalseFlushes: (isLost) => events.push(isLost ? "lost" : "safe"),
  });
  const write = (isFaked: boolean) => {
    log.append(1, false);
    log.flush(isFaked);
  };
  for (const isFaked of [false, true, true, false, false, true]) write(isFaked);
  log.writeBack();
  log.crash("nothing", random);
  write(true);
  log.crash("nothing", random);
  t.deepEqual(events, ["held", "safe", "held", "safe", "held", "lost"]);
});

test("a crash keeps all flushed records and a prefix of the rest, and every prefix length occurs", (t) => {
  const lengths = new Set<number>();
  for (let round = 0; round < 200; round++) {
    const log = createLog(2, 3);
    log.crash("drawn", random);
    const { records, torn } = log.survived();
    t.deepEqual(records, [1, 2, 3, 4, 5].slice(0, records.length));
    t.is(torn, undefined);
    lengths.add(records.length);
  }
  t.deepEqual([...lengths].sort(), [2, 3, 4, 5]);
});

test('a crash in "nothing" mode loses every unflushed record', (t) => {
  const log = createLog(2, 3);
  log.crash("nothing", random);
  t.deepEqual(log.survived(), { records: [1, 2], torn: undefined });
});

test('a crash in "torn" mode leaves the first lost record torn', (t) => {
  for (let round = 0; round < 50; round++) {
    const log = createLog(2, 3);
    log.crash("torn", random);
    const { records, torn } = log.survived();
    t.is(torn, records.length + 1);
    t.true(records.length >= 2 && records.length <= 4);
  }
});

test("no record is torn if no write was in progress", (t) => {
  const log = createLog(2, 0);
  log.crash("torn", random);
  t.deepEqual(log.survived(), { records: [1, 2], torn: undefined });
});

test("a torn record disappears when it is overwritten", (t) => {
  const log = createLog(0, 1);
  log.crash("torn", random);
  t.is(log.survived().torn, 1);
  log.append(2, false);
  log.flush(false);
  t.deepEqual(log.survived(), { records: [2], torn: undefined });
});

test("a checkpoint replaces earlier records only after it is flushed", (t) => {
  const log = createLog(3, 0);
  log.append("snapshot", true);
  log.append(4, false);
  t.deepEqual(log.durable, [1, 2, 3]);
  log.flush(false);
  t.deepEqual(log.durable, ["snapshot"]);
  log.flush(false);
  t.deepEqual(log.durable, ["snapshot", 4]);
});

test("a crash loses falsely acknowledged records and all records after them", (t) => {
  const log = createLog(1, 3);
  log.flush(true);
  log.flush(true);
  t.deepEqual(log.durable, [1], "not certain to survive");
  log.crash("drawn", random);
  t.deepEqual(log.survived(), { records: [1], torn: undefined });
});

test("a real flush makes falsely acknowledged records durable", (t) => {
  const log = createLog(1, 2);
  log.flush(true);
  log.flush(false);
  log.crash("nothing", random);
  t.deepEqual(log.survived().records, [1, 2, 3]);
});

test("a wiped disk is empty", (t) => {
  const log = createLog(3, 0);
  log.wipe();
  t.deepEqual(log.survived(), { records: [], torn: undefined });
});

test("a role can modify the list of recovered records that it receives", (t) => {
  const log = createLog(2, 0);
  (log.survived().records as unknown[]).push("mine");
  t.deepEqual(log.survived().records, [1, 2]);
});
