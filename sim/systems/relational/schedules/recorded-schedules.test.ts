/** Schedules with the results that PostgreSQL 15 and MySQL 9.6 gave. They need no server. */

import test from "ava";
import { play } from "../schedule.test-helper.ts";

/** Each entry has the level, the schedule, the responses by transaction and the final rows. */
const recorded: readonly (readonly [string, string, string, string])[] = [
  [
    "mysql read-committed",
    "i1(z=1) f2(z) c1 c2",
    "i1(z=1) done; c1 done | f2(z) waits; f2(z) 1; c2 done",
    "x=10,y=20,z=1",
  ],
  [
    "mysql read-committed",
    "d1(99) w2(x=1) c2 c1",
    "d1(99) done; c1 done | w2(x=1) done; c2 done",
    "x=1,y=20",
  ],
  [
    "mysql read-committed",
    "r2(all) r2(x) r1(y) d2(30) w1(all+100) a2 d1(30) c1",
    "r1(y) 20; w1(all+100) done; d1(30) done; c1 done | r2(all) x=10,y=20; r2(x) 10; d2(30) done",
    "x=110,y=120",
  ],
  [
    "mysql read-committed",
    "d1(30) r2(all) d2(20) w2(all+100) a2 w1(all+100) r1(y) c1",
    "d1(30) done; w1(all+100) done; r1(y) 120; c1 done | r2(all) x=10,y=20; d2(20) done; w2(all+100) done",
    "x=110,y=120",
  ],
  [
    "mysql read-uncommitted",
    "i1(z=1) r2(all) a1 c2",
    "i1(z=1) done | r2(all) x=10,y=20,z=1; c2 done",
    "x=10,y=20",
  ],
  [
    "mysql read-uncommitted",
    "i2(a=30) r1(all) f2(z) c1 f2(z) a2",
    "r1(all) a=30,x=10,y=20; c1 done | i2(a=30) done; f2(z) nothing; f2(z) nothing",
    "x=10,y=20",
  ],
  [
    "mysql repeatable-read",
    "w1(all+10) d2(20) c1 r2(all) c2",
    "w1(all+10) done; c1 done | d2(20) waits; d2(20) done; r2(all) y=30; c2 done",
    "y=30",
  ],
  [
    "mysql repeatable-read",
    "r1(x) w2(x=11) c2 w1(x=11) r1(x) c1",
    "r1(x) 10; w1(x=11) done; r1(x) 10; c1 done | w2(x=11) done; c2 done",
    "x=11,y=20",
  ],
  [
    "mysql repeatable-read",
    "i2(a=40) i2(y=30) d1(30) f1(x) r1(all) c2 c1",
    "d1(30) waits; d1(30) done; f1(x) 10; r1(all) a=40,x=10,y=20; c1 done | i2(a=40) done; i2(y=30) duplicate-key; c2 done",
    "a=40,x=10,y=20",
  ],
  [
    "mysql repeatable-read",
    "d1(20) d2(20) r1(x) d1(20) w2(all+100) r2(all) c1 c2",
    "d1(20) done; r1(x) 10; d1(20) done; c1 done | d2(20) waits; d2(20) done; w2(all+100) done; r2(all) x=110; c2 done",
    "x=110",
  ],
  ["mysql serializable", "w1(z+5) c1", "w1(z+5) done; c1 done", "x=10,y=20"],
  [
    "mysql serializable",
    "d1(10) w2(x+1) c1 c2",
    "d1(10) done; c1 done | w2(x+1) waits; w2(x+1) done; c2 done",
    "y=20",
  ],
  [
    "mysql serializable",
    "i1(x=1) i2(x=2) c1 c2",
    "i1(x=1) duplicate-key; c1 done | i2(x=2) duplicate-key; c2 done",
    "x=10,y=20",
  ],
  [
    "mysql serializable",
    "d1(99) i2(z=99) c2 r1(all) c1",
    "d1(99) done; r1(all) x=10,y=20; c1 done | i2(z=99) waits; i2(z=99) done; c2 done",
    "x=10,y=20,z=99",
  ],
  [
    "mysql serializable",
    "r1(all) i2(z=30) c2 r1(all) c1",
    "r1(all) x=10,y=20; r1(all) x=10,y=20; c1 done | i2(z=30) waits; i2(z=30) done; c2 done",
    "x=10,y=20,z=30",
  ],
  [
    "mysql serializable",
    "r1(y) d2(20) f2(z) d1(30) c2 c1",
    "r1(y) 20; d1(30) done; c1 done | d2(20) waits; d2(20) deadlock; f2(z) transaction-aborted; c2 transaction-aborted",
    "x=10,y=20",
  ],
  [
    "mysql serializable",
    "w1(all+1) i2(z=5) c2 w1(all+1) c1",
    "w1(all+1) done; w1(all+1) done; c1 done | i2(z=5) waits; i2(z=5) done; c2 done",
    "x=12,y=22,z=5",
  ],
  [
    "mysql serializable",
    "r1(y) f2(x) f2(y) d1(20) d2(30) c2 c1",
    "r1(y) 20; d1(20) done; c1 done | f2(x) 10; f2(y) waits; f2(y) deadlock; d2(30) transaction-aborted; c2 transaction-aborted",
    "x=10",
  ],
  [
    "mysql serializable",
    "i1(z=40) f1(y) w2(all+100) f1(x) c2 c1",
    "i1(z=40) done; f1(y) 20; f1(x) deadlock; c1 transaction-aborted | w2(all+100) waits; w2(all+100) done; c2 done",
    "x=110,y=120",
  ],
  [
    "mysql serializable",
    "i1(y=40) w2(all+100) f2(y) c2 i1(z=30) c1",
    "i1(y=40) duplicate-key; i1(z=30) done; c1 done | w2(all+100) waits; w2(all+100) done; f2(y) 120; c2 done",
    "x=110,y=120,z=130",
  ],
  [
    "mysql serializable",
    "w2(x+100) d1(20) c2 i3(z=30) r1(y) r3(y) c1 c3",
    "d1(20) waits; d1(20) done; r1(y) nothing; c1 done | w2(x+100) done; c2 done | i3(z=30) waits; i3(z=30) done; r3(y) nothing; c3 done",
    "x=110,z=30",
  ],
  [
    "mysql serializable",
    "w1(x+100) w2(all+100) r3(z) c2 i1(a=40) r3(z) c1 c3",
    "w1(x+100) done; i1(a=40) done; c1 done | w2(all+100) waits; w2(all+100) deadlock; c2 transaction-aborted | r3(z) nothing; r3(z) nothing; c3 done",
    "a=40,x=110,y=20",
  ],
  [
    "postgresql read-committed",
    "d1(10) w2(x+1) c1 c2",
    "d1(10) done; c1 done | w2(x+1) waits; w2(x+1) done; c2 done",
    "y=20",
  ],
  [
    "postgresql read-committed",
    "r1(z) w1(all+100) w2(all+100) f2(z) i2(y=40) c2 c1",
    "r1(z) nothing; w1(all+100) done; c1 done | w2(all+100) waits; w2(all+100) done; f2(z) nothing; i2(y=40) duplicate-key; c2 transaction-aborted",
    "x=110,y=120",
  ],
  [
    "postgresql repeatable-read",
    "r1(z) r2(z) i1(z=1) i2(z=2) c1 c2",
    "r1(z) nothing; i1(z=1) done; c1 done | r2(z) nothing; i2(z=2) waits; i2(z=2) duplicate-key; c2 transaction-aborted",
    "x=10,y=20,z=1",
  ],
  ["postgresql serializable", "w1(z+5) c1", "w1(z+5) done; c1 done", "x=10,y=20"],
  [
    "postgresql serializable",
    "i1(x=5) w1(y=7) c1",
    "i1(x=5) duplicate-key; w1(y=7) transaction-aborted; c1 transaction-aborted",
    "x=10,y=20",
  ],
  [
    "postgresql serializable",
    "f1(x) i2(x=2) c2 c1",
    "f1(x) 10; c1 done | i2(x=2) duplicate-key; c2 transaction-aborted",
    "x=10,y=20",
  ],
  [
    "postgresql serializable",
    "i1(x=1) i2(x=2) c1 c2",
    "i1(x=1) duplicate-key; c1 transaction-aborted | i2(x=2) duplicate-key; c2 transaction-aborted",
    "x=10,y=20",
  ],
  [
    "postgresql serializable",
    "r1(x) i2(z=1) c2 f1(z) c1",
    "r1(x) 10; f1(z) nothing; c1 done | i2(z=1) done; c2 done",
    "x=10,y=20,z=1",
  ],
  [
    "postgresql serializable",
    "r1(x) i2(z=1) c2 i1(z=2) c1",
    "r1(x) 10; i1(z=2) duplicate-key; c1 transaction-aborted | i2(z=1) done; c2 done",
    "x=10,y=20,z=1",
  ],
  [
    "postgresql serializable",
    "i1(y=40) w2(all+100) f2(y) c2 i1(z=30) c1",
    "i1(y=40) duplicate-key; i1(z=30) transaction-aborted; c1 transaction-aborted | w2(all+100) done; f2(y) 120; c2 done",
    "x=110,y=120",
  ],
  [
    "postgresql serializable",
    "i2(a=40) i2(y=30) d1(30) f1(x) r1(all) c2 c1",
    "d1(30) done; f1(x) 10; r1(all) x=10,y=20; c1 done | i2(a=40) done; i2(y=30) duplicate-key; c2 transaction-aborted",
    "x=10,y=20",
  ],
  [
    "postgresql serializable",
    "w3(all+100) i1(y=30) c1 w2(all+100) a2 w3(x+100) c3",
    "i1(y=30) waits; i1(y=30) duplicate-key; c1 transaction-aborted | w2(all+100) waits; w2(all+100) serialization-failure | w3(all+100) done; w3(x+100) done; c3 done",
    "x=210,y=120",
  ],
];

for (const [level, schedule, responses, finalRows] of recorded) {
  test(`${level}: ${schedule}`, (t) => {
    const { told, rows } = play(level, schedule);
    // The recording has no values for successful writes.
    const lines = told.map((line) => line.replace(/^([wid]\S+) (\S*\d|nothing)$/, "$1 done"));
    const byTransaction = ["1", "2", "3"]
      .map((number) => lines.filter((line) => line[1] === number).join("; "))
      .filter((text) => text !== "");
    t.is(byTransaction.join(" | "), responses);
    t.is(
      Object.entries(rows)
        .map((row) => row.join("="))
        .join(","),
      finalRows,
    );
  });
}
