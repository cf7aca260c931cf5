import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("an animation is written as a standalone page, and its steps are printed", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type("film", "all-well", "--seed", "7");
  t.is(code, 0);
  t.regex(
    out,
    /^The path of .*\n1 {2}write: client-.* writes .*\n(.*\n)*film: all-well-film\.html\n$/,
  );
  const page = readFileSync(join(directory, "all-well-film.html"), "utf8");
  t.regex(page, /<li id="film=1">/);
  t.regex(page, /npx quorate run all-well --seed 7/);
  await type("film", "all-well", "--seed", "7", "--out", "again.html");
  t.is(readFileSync(join(directory, "again.html"), "utf8"), page);
});

test("an unknown case is rejected, and no file is written", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, err } = await type("film", "all-well", "--seed", "7", "--case", "dynamo");
  t.is(code, 254);
  t.is(err, 'quorate: unknown case "dynamo": did you mean "dynamodb:strong"?\n');
  t.deepEqual(readdirSync(directory), []);
});

test("--incident chooses the outage to animate, and rejects an unknown one [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const faults = "[{ at: 1s, crash: leader, for: 3s }, { at: 7s, crash: leader }]";
  writeFileSync(
    join(directory, "two.yaml"),
    `systems: [dynamodb]\nworkload: { rate: 20/s }\nfaults: ${faults}\nduration: 11s`,
  );
  const film = (id: string) =>
    type("film", "two.yaml", "--seed", "1", "--out", "a.html", "--incident", id);
  for (const [id, time] of [
    ["outage-1", "1.000"],
    ["outage-2", "7.000"],
  ] as const) {
    t.is((await film(id)).code, 0);
    t.true(
      readFileSync(join(directory, "a.html"), "utf8").includes(`crashes</span> <time>${time}`),
    );
  }
  const { code, err } = await film("outage2");
  t.is(code, 254);
  t.regex(err, /unknown incident "outage2" .* did you mean outage-2/);
});

test("a report gives the command for an incident that it does not animate [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const faults = [1, 6, 11, 16].map((second) => `{ at: ${second}s, crash: leader, for: 3s }`);
  writeFileSync(
    join(directory, "two.yaml"),
    `systems: [dynamodb:strong]\nclient: { timeout: 1s }\nworkload: { rate: 30/s, keys: 20, writes: 60%, items: 0 }\nfaults: [${faults.join(", ")}]\nduration: 20s`,
  );
  await type("run", "two.yaml", "--seed", "54", "--out", "run");
  const report = readFileSync(join(directory, "run/report.html"), "utf8");
  t.deepEqual(report.match(/(?<=film report\.html --incident )[\w-]+/g), ["outage-2"]);
});

test("film defaults to the headline's case, and --case accepts a label [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file =
    "systems: [dynamo:R1W1, postgres:local]\nworkload: { rate: 15/s, writes: 100% }\nfaults: [{ at: 1s, isolate: b, for: 3s }]\nduration: 5s";
  writeFileSync(join(directory, "two.yaml"), file);
  await type("run", "two.yaml", "--seed", "5", "--out", "run");
  t.regex((await type("film", "run", "--incident", "outage-1")).out, /^.* · postgres:local\n/);
  t.regex((await type("film", "run", "--case", "dynamo:R1W1")).out, /^.* · dynamo:R1W1\n/);
  for (const words of ["trace run --until 1ms", "export run --to elle"])
    t.is((await type(...words.split(" "), "--case", "postgres:local")).code, 0, words);
});

test("a failed invariant is animated at its own time, not at a later failover", async (t) => {
  const { type, directory } = createTestCli(t);
  const file =
    "systems: [dynamodb-partition]\nworkload: { rate: 20/s }\nfaults: [{ at: 1s, crash: leader }]\nduration: 4s";
  writeFileSync(join(directory, "a.yaml"), file);
  const { out } = await type("film", "a.yaml", "--seed", "5", "--set", "bug=ack-before-quorum");
  t.regex(out, /^Writes acknowledged before.*\n1 {2}violation: .* before a majority .*\nfilm:/);
});

for (const [name, text, expected] of [
  [
    "the joins before a stale read",
    `systems: [cassandra:QUORUM]
topology: { zones: { a: 3, b: 3, c: 3 } }
settings: { clockError: 0s }
workload: { rate: 20/s, keys: 100, items: 100, writes: 5% }
faults: [{ at: 5s, join: [storage-a-2, storage-a-3, storage-b-2, storage-b-3], streaming: false }]
duration: 12s`,
    /\n1 {2}ring change: An operator starts the join of storage-a-2, .*\n2 {2}stale read/,
  ],
  [
    "a Region switch, but not a disabled one",
    `systems: [dynamodb]
table: { regions: [us-east-1, us-west-2] }
workload: { rate: 10/s, keys: 5, writes: 0% }
faults: [{ at: 1s, switch-region: us-west-2 }, { at: 1001ms, switch-region: home, disabled: true }]
duration: 3s`,
    /\n1 {2}Region switch: .* to us-west-2\..*\n2 {2}first read: client-us-west-2/,
  ],
  [
    "a capacity change before throttling",
    `systems: [dynamodb]
table: { wcu: 20, rcu: 20, start: new }
settings: { capacityUpdateDelay: 100ms }
workload: { rate: 10/s, keys: 5, writes: 100% }
faults: [{ at: 1s, update-table: { wcu: 1 } }]
duration: 8s`,
    /\n1 {2}capacity change: .* 1 WCU\..*\n(.*\n)*\d {2}write throttled/,
  ],
] as const) {
  test(`an animation shows ${name} [slow]`, async (t) => {
    const { type, directory } = createTestCli(t);
    writeFileSync(join(directory, "a.yaml"), text);
    t.regex((await type("film", "a.yaml", "--seed", "1")).out, expected);
  });
}
