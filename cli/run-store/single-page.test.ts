import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const gate = `systems: [dynamodb-partition]
workload: { rate: 10/s, writes: 100% }
faults: [{ at: 1s, crash: leader }]
duration: 4s
expect: { maxOutage: 100ms }`;

function openCli(t: ExecutionContext) {
  const { type, directory } = createTestCli(t);
  const locate = (name: string) => join(directory, name);
  writeFileSync(locate("gate.yaml"), gate);
  return {
    locate,
    type: (line: string) => type(...line.split(" ")),
    read: (name: string) => readFileSync(locate(name), "utf8"),
    listFiles: () => readdirSync(directory, { recursive: true }).sort(),
  };
}

function listDeadLinks(html: string): readonly string[] {
  const page = html.replaceAll(/<script.*?<\/script>/gs, "");
  const links = [...page.matchAll(/ (?:href|src)="([^"]*)"/g)].map(([, link]) => link!);
  // The page's script handles a fragment such as #t=1.
  const isInPage = (link: string) => /^#\w+=/.test(link) || html.includes(` id="${link.slice(1)}"`);
  return links.filter((link) => !(link[0] === "#" ? isInPage(link) : /^(data|https):/.test(link)));
}

for (const [line, code] of [
  ["run gate.yaml --seed 1", 1],
  ["run gate.yaml --seeds 2", 1],
  ["run gate.yaml --seed 1 --baseline", 1],
  ["run gate.yaml --seeds 2 --vary leaderLease=1s,2s", 1],
  ["run gate.yaml all-well --seed 1", 1],
  ["run two-cases all-well --seeds 2", 0],
  ["compare all-well --systems dynamo --seed 1", 0],
  ["compare all-well --systems dynamo --seeds 2", 0],
] as const)
  test(`--report writes one page without dead links: ${line} [slow]`, async (t) => {
    const { type, read, listFiles } = openCli(t);
    const result = await type(`${line} --jobs 1 --report new/x.html`);
    t.is(result.code, code, result.err);
    t.regex(result.out, /^(report:?|page) +new.x\.html$/m);
    t.deepEqual(listFiles(), ["gate.yaml", "new", join("new", "x.html")]);
    t.deepEqual(listDeadLinks(read("new/x.html")), []);
    t.notRegex(read("new/x.html"), /in the same folder|quorate \w+ report\.html/);
  });

test("the page of a fault matrix contains the file of each cell [slow]", async (t) => {
  const { type, read, locate, listFiles } = openCli(t);
  writeFileSync(locate("gate.yaml"), "systems: [dynamodb-partition]\nworkload: { rate: 2/s }");
  t.is((await type("run gate.yaml --faults each --report x.html")).code, 0);
  t.deepEqual(listFiles(), ["gate.yaml", "x.html"]);
  t.deepEqual(listDeadLinks(read("x.html")), []);
  const link = /download="(.+?)" href="[^,]+,(.+?)">Scenario file<\/a> <code>npx quorate (.+?)</;
  const [, name, data, command] = link.exec(read("x.html"))!;
  writeFileSync(locate(name!), Buffer.from(data!, "base64"));
  t.is((await type(`${command} --no-report`)).code, 0);
});

test("an overview without reports still says what was changed [slow]", async (t) => {
  const { type, read } = openCli(t);
  await type(
    "run gate.yaml gate.yaml@dynamodb --seed 1 --set leaderLease=3s --jobs 1 --report x.html",
  );
  t.regex(read("x.html"), /class="announced">.*?leaderLease/s);
});

test("an overview's Save button gives the copy of a demonstration [slow]", async (t) => {
  const { type, read, locate } = openCli(t);
  writeFileSync(locate("gate.yaml"), `${gate}\nanswer: It held.\ndemonstration: true`);
  await type("run gate.yaml all-well --seed 1 --jobs 1 --report x.html");
  const [, data] = /download="gate.yaml" href="[^,]+,(.+?)"/.exec(read("x.html"))!;
  t.is(
    Buffer.from(data!, "base64").toString(),
    gate.replace(/expect.*/, "demonstration: true\nseed: 1\n"),
  );
});

for (const command of ["run gate.yaml", "compare gate.yaml --systems dynamo,cassandra"])
  test(`the page of ${command} saves the file with the seed that ran [slow]`, async (t) => {
    const { type, read, locate } = openCli(t);
    writeFileSync(locate("gate.yaml"), `seed: 1\n${gate}`);
    await type(`${command} --seed 5 --jobs 1 --report x.html`);
    const [, data] = /download="gate.yaml" href="[^,]+,(.+?)"/.exec(read("x.html"))!;
    t.is(Buffer.from(data!, "base64").toString(), `seed: 5\n${gate}`);
  });

test("the page names itself in its commands, and replays", async (t) => {
  const { type, read } = openCli(t);
  await type("run all-well --seed 1 --report x.html");
  t.true(read("x.html").includes("npx quorate replay x.html"));
  t.is((await type("replay x.html")).code, 0);
});

test("--report replaces only a page that Quorate wrote, and backs up a changed one [needs linux] [slow]", async (t) => {
  const { type, read, locate } = openCli(t);
  const run = (name: string, seed = 1) => type(`run all-well --seed ${seed} --report ${name}`);
  // These names are also recognized by their content, which an edit does not change.
  await type("run all-well two-cases --seed 1 --jobs 1 --report overview.html");
  await run("x.html");
  t.is((await run("x.html", 2)).code, 0);
  t.regex(read("x.html"), /--seed 2/);
  appendFileSync(locate("overview.html"), "my note");
  writeFileSync(locate("x.html"), read("x.html").replace("<main>", "<main>my note"));
  writeFileSync(locate("mine.html"), "my note");
  mkdirSync(locate("folder.html"));
  symlinkSync(locate("mine.html"), locate("link.html"));
  for (const [name, problem] of [
    ["mine.html", /mine\.html was not written by --report/],
    ["folder.html", /is a folder/],
    ["link.html", /is a link/],
    ["mine.html/x.html", /cannot write to mine\.html/],
    ["gate.yaml", /expected a file name that ends in \.html/],
  ] as const) {
    const { code, out, err } = await run(name);
    t.deepEqual([code, out], [254, ""], name);
    t.regex(err, problem);
  }
  for (const name of ["x.html", "overview.html"]) t.is((await run(name)).code, 0);
  for (const name of ["x.html.1.bak", "overview.html.1.bak", "mine.html"])
    t.regex(read(name), /my note/);
});

test("--report cannot be combined with an option that chooses other files", async (t) => {
  const { type, listFiles } = openCli(t);
  for (const line of [
    "run all-well --report x.html --no-report",
    "run all-well --no-report --report x.html",
    "run all-well --report x.html --out o",
    "run all-well --report x.html --report-only",
    "run all-well --report x.html --trace-all",
    "run --claims F3 --report x.html",
    "compare all-well --no-report --report x.html",
    "compare --pacelc --report x.html",
  ]) {
    const { code, err } = await type(line);
    t.is(code, 254, line);
    t.regex(err, /option "--report <file>" cannot be used with option "--(?!report )/, line);
  }
  t.deepEqual(listFiles(), ["gate.yaml"]);
});
