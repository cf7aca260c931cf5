import { cpSync, existsSync, readFileSync, symlinkSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { createUser } from "../user.test-helper.ts";

const readReleased = (name: string) =>
  JSON.parse(readFileSync(new URL(`../test/released/0.4.0/${name}`, import.meta.url), "utf8"));
const reexport = (name: string) =>
  `export { default } from "${new URL(`../test/fixtures/${name}.ts`, import.meta.url)}";\n`;

function receive(t: ExecutionContext) {
  const user = createUser(t);
  const code = `import fs from "node:fs"; fs.writeFileSync(${JSON.stringify(user.path("ran"))}, "");`;
  for (const name of ["got/x.mjs", "got/sub/x.mjs", "other/x.mjs"]) user.write(name, code);
  const send = (name: string, edit: object, source = "run/config.json") =>
    user.write(name, JSON.stringify({ ...readReleased(source), inputs: {}, ...edit }));
  return { ...user, send, hasRun: () => existsSync(user.path("ran")) };
}

test("no command loads code from the folder of a received file of any name [needs linux] [slow]", async (t) => {
  const { type, path, write, send, hasRun, cli } = receive(t);
  symlinkSync("got", path("link"));
  symlinkSync("got/x.mjs", path("into.mjs"));
  symlinkSync("../other", path("got/out"));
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
  const paths =
    "got/x.mjs got/sub/x.mjs other/../got/x.mjs link/x.mjs into.mjs link/out/x.mjs importer.mjs fuzz:got/x.mjs@dynamo";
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

test("replay loads and names code outside the folder", async (t) => {
  const { type, send, hasRun } = receive(t);
  send("got/run.json", { scenario: "other/x.mjs" });
  t.regex(
    (await type("replay got/run.json")).err,
    /^quorate: note: loading the code in other\/x\.mjs/m,
  );
  t.true(hasRun());
});

test("a run next to its code replays only for its author, also after an edit of the code", async (t) => {
  const author = createUser(t, { "mine.mjs": reexport("all-well") });
  await author.type("run ./mine.mjs --seed 1 --out .");
  t.regex((await author.type("replay . --quiet")).out, /^identical/);
  const recipient = createUser(t);
  cpSync(author.path("."), recipient.path("."), { recursive: true });
  t.is((await recipient.type("replay .")).code, 254);
  t.is((await recipient.type("replay . --scenario mine.mjs")).code, 0);
  author.write("mine.mjs", `${reexport("all-well")}// edited`);
  t.regex((await author.type("replay . --quiet")).out, /^identical/);
  // The folder comes back, and is unpacked over the original.
  cpSync(recipient.path("."), author.path("."), { recursive: true, preserveTimestamps: true });
  t.regex((await author.type("replay .")).err, /needs the code/);
});

test("a shrunk file next to its code replays for its author", async (t) => {
  const { type, write } = createUser(t, { "mine.mjs": reexport("goes-wrong") });
  await type("shrink mine.mjs --seed 1 --out least.json");
  write("mine.mjs", `${reexport("goes-wrong")}// edited`);
  t.regex((await type("replay least.json --quiet")).out, /^reproduced/);
});
