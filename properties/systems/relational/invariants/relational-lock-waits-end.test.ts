import test from "ava";
import type { LocalTime } from "../../../../sim/kernel/time.ts";
import { deleteEntry } from "../../../../sim/parts/collections/key-changes.ts";
import {
  beginTransaction,
  createDatabase,
  endTransaction,
  type LockWait,
  updateTransaction,
} from "../../../../sim/systems/relational/database.ts";
import { standaloneIsolation } from "../../../../sim/systems/relational/isolation.ts";
import { leaveQueue, lockRow } from "../../../../sim/systems/relational/locks.ts";
import { relationalLockWaitsEnd } from "./relational-lock-waits-end.ts";

/** Transaction 1 holds row a, and 2 to 100 wait for it. Transaction 50 also holds row b. */
function createBacklog() {
  const database = createDatabase();
  const get = (id: number) =>
    database.transactions.get(id) ??
    beginTransaction(database, id as never, standaloneIsolation, 0 as LocalTime);
  const wait = (id: number, key: string, isChecked: boolean) =>
    updateTransaction(database, get(id), { waiting: { key, isChecked } as LockWait });
  const lock = (id: number, key: string, isChecked = true) => {
    if (lockRow(database.locks, id, key, "exclusive") === "waits") wait(id, key, isChecked);
    else get(id).locked.push(key);
  };
  lock(50, "b");
  for (let id = 1; id <= 100; id += 1) lock(id, "a");
  const setup = { config: { engine: "postgresql", deadlockDetection: true } };
  const step = {
    actor: { address: "primary", state: { database, setup } },
    event: { kind: "timer" },
  };
  const watcher = relationalLockWaitsEnd.watch({} as never);
  return { database, get, wait, lock, check: () => watcher.after(step as never) };
}

const bugs: Record<string, [(backlog: ReturnType<typeof createBacklog>) => unknown, RegExp]> = {
  "a holder that ends without unlocking": [
    ({ database }) => deleteEntry(database.transactions, 1),
    /r1 has ended/,
  ],
  "a waiter that ends without leaving its queue": [
    ({ database }) => deleteEntry(database.transactions, 70),
    /r70 has ended/,
  ],
  "a waiter that arrives and leaks between two checks": [
    ({ database, lock }) => {
      lock(101, "a");
      lock(102, "a");
      deleteEntry(database.transactions, 101);
    },
    /r101 has ended/,
  ],
  "the removal of the wrong waiter": [
    ({ database }) => {
      deleteEntry(database.transactions, 70);
      leaveQueue(database.locks, 71, "a");
    },
    /r70 has ended/,
  ],
  "a waiter that loses its place": [
    ({ database }) => leaveQueue(database.locks, 71, "a"),
    /r71 waits for a, which no other/,
  ],
  "a missed wakeup": [
    ({ database, get }) => endTransaction(database, get(1)),
    /r2 waits for a, which no other/,
  ],
  "a missed deadlock": [({ lock }) => lock(1, "b"), /undetected deadlock/],
};

for (const [name, [inject, message]] of Object.entries(bugs)) {
  test(`the next check of a long queue finds ${name}`, (t) => {
    const backlog = createBacklog();
    t.is(backlog.check(), undefined);
    inject(backlog);
    t.regex(String(backlog.check()), message);
    t.regex(String(backlog.check()), message);
  });
}

test("a deadlock is allowed until its last waiter has checked for it", (t) => {
  const { lock, wait, check } = createBacklog();
  lock(1, "b", false);
  t.is(check(), undefined);
  wait(1, "b", true);
  t.regex(String(check()), /undetected deadlock/);
});
