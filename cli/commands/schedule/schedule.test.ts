import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const run = (t: ExecutionContext, ...words: readonly string[]) =>
  createTestCli(t).type("schedule", ...words);

const mysql = ["--system", "mysql", "--isolation", "repeatable-read"];

test("one level shows the SQL, the waits and the results in the order in which they happen", async (t) => {
  const { code, out } = await run(t, "w1(x=11) w2(x-1) r2(all) c1 c2", ...mysql);
  t.is(code, 0);
  t.deepEqual(
    out
      .split("\n")
      .slice(2, 8)
      .map((line) => line.split(/ {2,}/)),
    [
      ["w1(x=11)", "UPDATE t SET v = 11 WHERE k = 'x'", "1 row"],
      ["w2(x-1)", "UPDATE t SET v = v - 1 WHERE k = 'x'", "waits for T1"],
      ["c1", "COMMIT", "committed"],
      ["w2(x-1)", "(resumes)", "1 row"],
      ["r2(all)", "SELECT k, v FROM t ORDER BY k", "x=10,y=20"],
      ["c2", "COMMIT", "committed"],
    ],
  );
});

test("without a level or a system, every level of both systems has a column", async (t) => {
  const { out } = await run(t, "r1(x) r2(x) w1(x=11) w2(x=12) c1 c2");
  t.regex(out, /^PostgreSQL.*final rows +x=12,y=20 +x=12,y=20 +x=11,y=20 +x=11,y=20\n\nMySQL/s);
  t.regex(out, /final rows +x=12,y=20 +x=12,y=20 +x=12,y=20 +x=11,y=20\n$/);
});

test("--json reports blockers, unsent steps and open transactions", async (t) => {
  const { out } = await run(t, "i7(b=1) f2(b) c2", "--rows", "a=-5", "--json", ...mysql);
  const { initialRows, runs } = JSON.parse(out);
  t.deepEqual(initialRows, { a: -5 });
  t.like(runs[0], { unsent: [2], open: [7, 2], finalRows: { a: -5 } });
  t.like(runs[0].events[1], { step: 1, text: "f2(b)", status: "waits", blockers: [7] });
});

test("a pause ends a lock wait in MySQL, but not in PostgreSQL", async (t) => {
  const { out } = await run(
    t,
    "w1(x=1) w2(x=2) +10min c1 c2",
    "--isolation",
    "read-committed",
    "--json",
  );
  t.deepEqual(
    JSON.parse(out).runs.map(({ finalRows }: { finalRows: { x: number } }) => finalRows.x),
    [2, 1],
  );
});

test("PostgreSQL aborts the transaction that closes a deadlock", async (t) => {
  const { out } = await run(
    t,
    "w1(x=1) w2(y=2) w1(y=1) w2(x=2)",
    "--system",
    "postgres",
    "--isolation",
    "read-committed",
  );
  t.regex(out, /w2\(x=2\) .* deadlock\n/);
  t.regex(out, /still open.*: T1\n/);
});

for (const [words, message] of [
  [["r1(x) w2(x) c1"], /invalid step 2, "w2\(x\)": expected w1\(x=5\)/],
  [["q1(x)"], /expected r \(read\)/],
  [["i1(all=5)"], /expected i1\(z=5\)/],
  [["c1 r1(x)"], /transaction 1 has already ended with c1/],
  [["r1(x) +2h"], /at most one hour/],
  [[" "], /no statements/],
  [["c1", "--rows", "x=1,x=2"], /x is listed twice/],
  [["c1", "--rows", "x"], /invalid row "x"/],
  [["c1", "--system", "mysq"], /"mysq".*mysql/],
  [["c1", "--isolation", "serialisable"], /the nearest is serializable/],
] as const) {
  test(`schedule ${words.join(" ")} is a usage error`, async (t) => {
    const { code, out, err } = await run(t, ...words);
    t.deepEqual([code, out], [254, ""]);
    t.regex(err, message);
  });
}
