import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const createCli = (t: ExecutionContext) =>
  createTestCli(t).with({ scenarios: new URL("../../scenarios/catalog/", import.meta.url) });

const short = ["--seed", "7", "--for", "1s"];

test("a run on another database prints its flag in the replay line, and replays", async (t) => {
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

test("sweep workers run the other database", async (t) => {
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
