import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const createCli = (t: ExecutionContext) =>
  createTestCli(t).with({ scenarios: new URL("../../scenarios/catalog/", import.meta.url) });

const short = ["--seed", "7", "--for", "1s"];

test("a run on another database prints its flag in the replay line, and replays [slow]", async (t) => {
  const { type } = createCli(t);
  const run = await type(
    "run",
    "leader-crash",
    "--system",
    "cassandra:ONE",
    ...short,
    "--out",
    "r",
  );
  t.is(run.code, 0, run.err);
  t.regex(run.out, /^leader-crash@cassandra:ONE, seed 7$/m);
  t.regex(run.out, /replay: npx quorate run leader-crash --system cassandra:ONE --seed 7/);
  const replay = await type("replay", "r/config.json");
  t.is(replay.code, 0, replay.err + replay.out);
});

test("mysql selects the relational database with its engine", async (t) => {
  const { type } = createCli(t);
  const flags = ["--system", "mysql", ...short, "--no-report", "--verbose"];
  const { out } = await type("run", "leader-crash", ...flags);
  t.regex(out, /engine[ =]+mysql/);
});

test("sweep workers run the other database [slow]", async (t) => {
  const { type } = createCli(t);
  const flags = ["--system", "dynamo", "--seeds", "1..2", "--for", "1s", "--jobs", "2"];
  const { code, out, err } = await type("sweep", "leader-crash", ...flags);
  t.is(code, 0, err + out);
  t.regex(out, /leader-crash@dynamo/);
});

for (const [system, message] of [
  ["mysq", /did you mean mysql/],
  ["mysql,postgres", /quorate compare --systems mysql,postgres/],
  ["", /invalid --system "": expected one of dynamodb/],
] as const) {
  test(`--system "${system}" is a usage error`, async (t) => {
    const { code, err } = await createCli(t).type("run", "leader-crash", "--system", system);
    t.is(code, 254);
    t.regex(err, message);
  });
}

const failover = "run leader-election --system mongodb --seed 7";

test("a demonstration's fault lasts until the other database has failed over [slow]", async (t) => {
  const { type } = createCli(t);
  const { code, out } = await type(...`${failover} --report x.html`.split(" "));
  t.is(code, 0);
  t.regex(out, /extended +the fault on the leader lasts \d+ s instead of 4 s/);
  t.regex(out, /^outcome: ▲ Writes unavailable for 1\d\.\d\ss/m);
  t.is((await type("replay", "x.html")).code, 0);
});

test("an option that sets the times keeps the fault as it is written [slow]", async (t) => {
  const { type } = createCli(t);
  for (const flags of ["--duration 6s", "--for 6s", "--set faults.0.for=4s", "--set duration=6s"]) {
    const given = flags.replace("faults.", "cases.0.faults.");
    const { out } = await type(...`${failover} ${given} --no-report --json`.split(" "));
    const { cases, changes } = JSON.parse(out);
    t.like(cases[0].faults[0], { from: 1e6, until: 5e6 }, flags);
    t.notRegex(JSON.stringify(changes), /extended/, flags);
  }
});

test("a run of 0.6.0 on another database replays with the current model [slow]", async (t) => {
  const file = new URL("../test/released/0.6.0/other-system.json", import.meta.url);
  const { code, out } = await createCli(t).type("replay", fileURLToPath(file));
  t.is(code, 1, out);
  t.regex(out, /^different — .* events in mongodb/m);
});
