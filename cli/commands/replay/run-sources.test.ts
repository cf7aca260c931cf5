import { existsSync, readFileSync, symlinkSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { createUser } from "../../user.test-helper.ts";

const readReleased = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../test/released/0.4.0/${name}`, import.meta.url), "utf8"));
const reexport = (name: string) =>
  `export { default } from "${new URL(`../../test/fixtures/${name}.ts`, import.meta.url)}";\n`;

function receive(t: ExecutionContext) {
  const user = createUser(t);
  const code = `import fs from "node:fs"; fs.writeFileSync(${JSON.stringify(user.path("ran"))}, "");`;
  for (const name of ["got/x.mjs", "other/x.mjs"]) user.write(name, code);
  const send = (name: string, edit: object, source = "run/config.json") =>
    user.write(name, JSON.stringify({ ...readReleased(source), inputs: {}, ...edit }));
  return { ...user, send, hasRun: () => existsSync(user.path("ran")) };
}

test("no command loads the code that a stored file of any name refers to [needs linux] [slow]", async (t) => {
  const { type, path, write, send, hasRun, cli } = receive(t);
  symlinkSync("got", path("link"));
  symlinkSync("got/x.mjs", path("into.mjs"));
  symlinkSync("../got/run.json", path("other/link.json"));
  write("importer.mjs", 'import "./got/x.mjs";');
  const lines = [
    ...["replay", "trace", "film", "shrink"].map((command) => `${command} got/run.json`),
    ...[
      "got/CONFIG.JSON",
      "got/attachment",
      "link/run.json",
      "other/link.json",
      "got/least.json",
    ].map((name) => `replay ${name}`),
    "trace got/least.json",
    "advise got/my-config.json",
  ];
  const paths = "got/x.mjs other/x.mjs into.mjs importer.mjs fuzz:got/x.mjs@dynamo";
  for (const scenario of [...paths.split(" "), path("got/x.mjs")]) {
    for (const name of ["run.json", "CONFIG.JSON", "attachment", "my-config.json"])
      send(`got/${name}`, { scenario });
    send("got/least.json", { scenario }, "shrunk.json");
    for (const line of lines) {
      const { code, err } = await type(line);
      t.is(code, 254, `${line}: ${scenario}`);
      t.regex(err, /needs the code/, line);
    }
  }
  send("got/config.json", { scenario: "./x.mjs" });
  t.regex((await cli.with({ directory: path("got") }).type("replay", ".")).err, /needs the code/);
  t.false(hasRun());
});

test("received code is not loaded under the name of another kind of file [needs linux]", async (t) => {
  const { type, path, write, send, hasRun } = receive(t);
  for (const name of ["y.yaml", "y.mjs@dynamo"]) symlinkSync("x.mjs", path(`got/${name}`));
  write("got/system.yaml", "systems: [./x.mjs, got/x.mjs]");
  write("got/table.yaml", "systems: [dynamodb]\ntable: x.mjs");
  for (const name of ["y.yaml", "y.mjs@dynamo", "system.yaml", "table.yaml"]) {
    for (const scenario of [`got/${name}`, `fuzz:got/${name}`]) {
      send("got/run.json", { scenario, version: "0.3.0" });
      t.is((await type("replay got/run.json")).code, 254);
      t.false(hasRun(), scenario);
    }
  }
});

test("a received folder does not run the user's unrelated file of the same name", async (t) => {
  const { type, send, hasRun } = receive(t);
  send("got/config.json", { scenario: "other/x.mjs" });
  const { code, err } = await type("replay got");
  t.is(code, 254);
  t.regex(err, /needs the code in other\/x\.mjs.* --scenario FILE/);
  t.false(hasRun());
  await type("advise got --scenario other/x.mjs");
  t.true(hasRun());
});

test("--scenario accepts edited code, with a note", async (t) => {
  const { type, write } = createUser(t, { "mine.mjs": reexport("all-well") });
  await type("run ./mine.mjs --seed 1 --out o");
  t.is((await type("replay o")).code, 254);
  t.like(await type("replay o --scenario mine.mjs"), { code: 0, err: "" });
  write("mine.mjs", `${reexport("all-well")}// edited`);
  const { out, err } = await type("replay o --scenario mine.mjs --quiet");
  t.regex(out, /^identical/);
  t.regex(err, /^quorate: note: mine\.mjs or a file that it imports differs/);
  t.regex((await type("replay o --scenario none.mjs")).err, /cannot read none\.mjs/);
});

test("the printed replay command of a shrunk file names its code [slow]", async (t) => {
  const { type, read } = createUser(t, { "mine.mjs": reexport("goes-wrong") });
  const outputs = [
    (await type("shrink mine.mjs --seed 1 --out least.json")).out,
    (await type("sweep mine.mjs --seeds 1..1 --jobs 1 --out swept")).out,
    read("swept/sweep.html"),
  ];
  for (const output of outputs) {
    const [command = ""] = /(?<=npx quorate )replay [^<\n]+/.exec(output) ?? [];
    t.regex((await type(command, "--quiet")).out, /^reproduced/, command);
  }
});
