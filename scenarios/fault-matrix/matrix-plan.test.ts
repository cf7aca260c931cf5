import test from "ava";
import { planMatrix } from "./matrix-plan.ts";

test("each column has only the keys and settings of its own system [slow]", async (t) => {
  const text = `systems: [dynamodb, mongodb:majority, cassandra]
table: { wcu: 50, indexes: [{ partitionKey: state }] }
topology: { routers: 2, replicationFactor: 2 }
client: { sdk: java }
workload: { items: 0, reads: eventual }`;
  const request = { faults: "each", changes: { leaderLease: "3s" }, vary: {} } as const;
  const { cells, notes } = await planMatrix({ name: "a.yaml", text, tables: [] }, request);
  const [dynamodb, mongodb, cassandra] = cells.filter(({ parts }) => parts.length === 0);
  t.regex(dynamodb!.text, /wcu: 50.*routers: 2.*leaderLease: 3s/s);
  t.notRegex(mongodb!.text, /wcu|routers|leaderLease|sdk|reads/);
  t.regex(cassandra!.text, /indexes.*replicationFactor: 2/s);
  t.true(cells.some(({ role }) => role?.includes("GSI leader")));
  t.regex(notes.at(-1)!, /^Not used from the file: .*table\.wcu for "mongodb/i);
});

const plan = (text: string, system?: string) =>
  planMatrix(
    { name: "a.yaml", text, tables: [] },
    { faults: "each", changes: {}, vary: {}, system },
  );

test("an error in a column names the user's file", async (t) => {
  await t.throwsAsync(plan("systems: [mongodb]\nworkload: { rate: 100000/s }\nduration: 2s"), {
    message: /^a\.yaml, for mongodb: the workload has about 3,000,000 requests/,
  });
});

test("the notes name the keys of the file's own timeline", async (t) => {
  const { notes } = await plan(`systems: [mongodb]
faults: [{ at: 1s, crash: leader }]
duration: 5s
expect: { violated: [linearizable] }`);
  t.is(notes.at(-1), "Not used from the file: faults, duration, expect.violated.");
});

test("survives tries every machine, also those with the same roles", async (t) => {
  const listCrashes = async (expect: string) =>
    (await plan(`systems: [cassandra]\ntopology: { zones: { a: 3 } }\n${expect}`)).cells.filter(
      ({ parts }) => parts[0]?.kind === "crash",
    );
  t.like(await listCrashes(""), [{ count: 3 }]);
  t.like(await listCrashes("expect: { survives: crash }"), Array(3).fill({ count: 1 }));
});

test("another system gets every case with its expectations", async (t) => {
  const cases = "cases: [{ name: one }, { name: two, expect: { survives: crash } }]";
  const { cells } = await plan(`systems: [mongodb]\n${cases}`, "cassandra");
  const crashes = cells.filter(({ row }) => row === "crash of storage-a-1");
  t.like(crashes, [
    { column: "one", isRequired: false },
    { column: "two", isRequired: true },
  ]);
  t.regex(crashes[1]!.text, /systems: \[ cassandra \]/);
  t.like((await plan("systems: [mongodb]", "cassandra")).cells[0], { column: "cassandra" });
});
