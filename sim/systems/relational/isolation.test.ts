/**
 * Tests the anomalies that each isolation level of PostgreSQL and MySQL allows, using the shortest
 * schedules that show them. MySQL's "serializable" locks everything it reads until commit (strict
 * two-phase locking). Source: github.com/ept/hermitage.
 */

import test from "ava";
import { seconds } from "../../kernel/time.ts";
import { type Engine, isolationLevels, resolveIsolation } from "./isolation.ts";
import { play } from "./schedule.test-helper.ts";
import { relational } from "./system.ts";

const engines = { postgresql: "PostgreSQL", mysql: "MySQL" } as const;

/** The expected final result of a step at each level. */
interface Expected {
  readonly postgresql: Readonly<Record<keyof typeof isolationLevels.postgresql, string>>;
  readonly mysql: Readonly<Record<keyof typeof isolationLevels.mysql, string>>;
}

function shows(title: string, schedule: string, step: string, expected: Expected): void {
  for (const engine of Object.keys(engines) as Engine[]) {
    test(`${title} (${engines[engine]})`, (t) => {
      for (const [level, result] of Object.entries(expected[engine])) {
        const { told } = play(`${engine} ${level}`, `${schedule} +2000`);
        const found = told.filter((line) => line.startsWith(`${step} `) && !line.endsWith("waits"));
        t.is(found.at(-1), `${step} ${result}`, `${level}: ${told.join("; ")}`);
      }
    });
  }
}

const all = (result: string): Expected => ({
  postgresql: {
    "read-uncommitted": result,
    "read-committed": result,
    "repeatable-read": result,
    serializable: result,
  },
  mysql: {
    "read-uncommitted": result,
    "read-committed": result,
    "repeatable-read": result,
    serializable: result,
  },
});

/** Combines the common result with the levels that differ from it. */
const withExceptions = (
  usual: string,
  { postgresql, mysql }: { readonly [E in Engine]?: Partial<Expected[E]> },
): Expected => ({
  postgresql: {
    ...all(usual).postgresql,
    ...postgresql,
    "read-uncommitted": postgresql?.["read-committed"] ?? usual,
  },
  mysql: { ...all(usual).mysql, ...mysql },
});

const notSerializable = "serialization-failure";
/** An earlier statement of the transaction has failed. */
const aborted = "transaction-aborted";

test("SQ-01, SQ-11: no level allows dirty writes", (t) => {
  const schedule = "w1(x=11) w2(x=12) w1(y=21) c1 w2(y=22) c2";
  for (const engine of Object.keys(engines) as Engine[]) {
    for (const level of Object.keys(isolationLevels[engine])) {
      const { told, rows } = play(`${engine} ${level}`, schedule);
      t.true(told.includes("w2(x=12) waits"), `${engine} ${level}`);
      // PostgreSQL's snapshot levels fail instead of overwriting a change that they cannot see.
      const isLate = engine === "postgresql" && !level.startsWith("read-");
      t.deepEqual(rows, isLate ? { x: 11, y: 21 } : { x: 12, y: 22 }, `${engine} ${level}`);
    }
  }
});

shows(
  "SQ-02: what is undone was read by nobody, but without isolation",
  "w1(x=101) r2(x) a1 c2",
  "r2(x)",
  withExceptions("10", { mysql: { "read-uncommitted": "101" } }),
);

shows(
  "SQ-03, SQ-13: nor is a value on its way to another",
  "w1(x=101) r2(x) w1(x=11) c1 c2",
  "r2(x)",
  withExceptions("10", { mysql: { "read-uncommitted": "101", serializable: "11" } }),
);

const circular = "w1(x=11) w2(y=22) r1(y) r2(x) c1 c2";
shows(
  "SQ-04, SQ-14: two show each other what they write",
  circular,
  "r2(x)",
  withExceptions("10", { mysql: { "read-uncommitted": "11", serializable: "deadlock" } }),
);
shows(
  "SQ-14: and both see it",
  circular,
  "r1(y)",
  withExceptions("20", { mysql: { "read-uncommitted": "22", serializable: "20" } }),
);

shows(
  "SQ-05: half of a committed transaction is gone for who reads what is not committed",
  "w1(x=11) w1(y=19) w2(x=12) c1 r3(all) w2(y=18) c2 c3",
  "r3(all)",
  {
    postgresql: all("x=11,y=19").postgresql,
    mysql: {
      ...all("x=11,y=19").mysql,
      "read-uncommitted": "x=12,y=19",
      serializable: "x=12,y=18",
    },
  },
);

shows(
  "SQ-07, SQ-16: two add to what they have read; MySQL's repeatable read loses one update",
  "r1(x) r2(x) w1(x=11) w2(x=11) c1 c2",
  "w2(x=11)",
  withExceptions("11", {
    postgresql: { "repeatable-read": notSerializable, serializable: notSerializable },
    mysql: { serializable: "deadlock" },
  }),
);

shows(
  "SQ-08, SQ-17: one row is read before and another after a commit of both",
  "r1(x) r2(x) r2(y) w2(x=12) w2(y=18) c2 r1(y) c1",
  "r1(y)",
  withExceptions("20", {
    postgresql: { "read-committed": "18" },
    mysql: { "read-uncommitted": "18", "read-committed": "18" },
  }),
);
shows(
  "SQ-08: a transaction that writes sees the commit at MySQL's repeatable read too",
  "r1(x) w2(x=12) w2(y=18) c2 w1(y+1) c1",
  "w1(y+1)",
  withExceptions("19", {
    postgresql: { "repeatable-read": notSerializable, serializable: notSerializable },
    mysql: { serializable: "21" },
  }),
);

shows(
  "SQ-09: each changes a row that the other one has read",
  "r1(x) r1(y) r2(x) r2(y) w1(x=11) w2(y=21) c1 c2",
  "c2",
  withExceptions("done", {
    postgresql: { serializable: notSerializable },
    mysql: { serializable: aborted },
  }),
);

shows(
  "SQ-10, SQ-19: each inserts a row that the other one has looked for",
  "r1(all) r2(all) i1(p=30) i2(q=42) c1 c2",
  "c2",
  withExceptions("done", {
    postgresql: { serializable: notSerializable },
    mysql: { serializable: aborted },
  }),
);

shows(
  "SQ-15: a row that was not there before",
  "r1(all) i2(z=30) c2 r1(all) c1",
  "r1(all)",
  withExceptions("x=10,y=20", {
    postgresql: { "read-committed": "x=10,y=20,z=30" },
    mysql: { "read-uncommitted": "x=10,y=20,z=30", "read-committed": "x=10,y=20,z=30" },
  }),
);

shows(
  "SQ-20: a third that only reads makes the circle",
  "r1(all) w2(y=25) c2 r3(all) c3 w1(x=0) c1",
  "c1",
  withExceptions("done", { postgresql: { serializable: aborted } }),
);

const missed = "r2(all) w1(all+10) d2(20) c1 r2(all) c2";

test("SQ-21: a DELETE misses a row that a concurrent update has made match its condition (PostgreSQL)", (t) => {
  t.deepEqual(play("postgresql read-committed", missed).rows, { x: 20, y: 30 });
  for (const level of ["repeatable-read", "serializable"]) {
    const { told } = play(`postgresql ${level}`, missed);
    t.true(told.includes(`d2(20) ${notSerializable}`), level);
  }
});

test("SQ-22: a transaction still sees what it has deleted (MySQL)", (t) => {
  const { told, rows } = play("mysql repeatable-read", missed);
  t.is(told.at(-2), "r2(all) y=20");
  t.deepEqual(rows, { y: 30 }, "what it has deleted is the row that had 20 by then");
  // Up to MySQL 8.0, the DELETE waited for the UPDATE that was waiting for it, which caused a
  // deadlock.
  const serializable = play("mysql serializable", missed);
  t.true(serializable.told.includes("r2(all) x=10"));
  t.deepEqual(serializable.rows, { x: 20 });
});

test("an unknown isolation level is an error that names the nearest level", (t) => {
  const message =
    /mysql does not support the isolation level "repeatable_read".*the nearest is repeatable-read/;
  t.throws(() => resolveIsolation("mysql", "repeatable_read"), { message });
  const jobs = [{ every: seconds(1), isolation: "repeatable_read" }];
  t.throws(() => relational({ engine: "mysql", jobs }), { message });
  t.throws(() => resolveIsolation("postgresql", "constructor"), { instanceOf: RangeError });
});

test("a locking read that waits for a delete misses a new row with the same key (PostgreSQL)", (t) => {
  const schedule = "d1(x) f2(x) i1(x=5) c1 c2";
  t.true(play("postgresql read-committed", schedule).told.includes("f2(x) nothing"));
  t.true(play("mysql read-committed", schedule).told.includes("f2(x) 5"));
});

test("a transaction can see two rows with the same primary key (PostgreSQL)", (t) => {
  const { told } = play("postgresql repeatable-read", "r1(y) d2(x) c2 i1(x=5) r1(all) r1(x) c1");
  t.deepEqual(told.slice(-3), ["r1(all) x=10,x=5,y=20", "r1(x) 10,5", "c1 done"]);
});
