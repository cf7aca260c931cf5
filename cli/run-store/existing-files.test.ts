import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, cpSync, openSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import test from "ava";
import { cliArguments } from "../../scripts/node-arguments.ts";
import { lockFolder } from "../files/folder-lock.ts";
import { currentProcess } from "../files/temp-paths.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { createScreen } from "../terminal/screen.ts";
import { createFolder, lines } from "./output-folder.test-helper.ts";
import { writeOutput } from "./output-folder.ts";
import { readRecord } from "./output-record.ts";

const { run, overview, study, matrix } = lines;
const writeLock = ".quorate-write.lock";
const toCrlf = (text: string) => text.replaceAll("\n", "\r\n");
const reindent = (text: string) => JSON.stringify(JSON.parse(text), undefined, "\t");
const isBackup = (name: string) => name.endsWith(".bak");

for (const [kind, line] of [
  ["run", run],
  ["overview", overview],
  ["sweep", study],
  ["sweep", "fuzz dynamo --seeds 1..1 --max-events 100"],
  ["matrix", matrix],
] as const)
  test(`${line} can be repeated in a checkout with CRLF [slow]`, async (t) => {
    const { type, list, read, write, readAll } = createFolder(t);
    const { code } = await type(line);
    const names = list().filter((name) => !name.endsWith(".bin"));
    for (const name of [...names, `.quorate-${kind}.json`])
      write(`o/${name}`, toCrlf(read(`o/${name}`)));
    const before = readAll();
    const result = await type(line);
    t.is(result.code, code, result.err);
    t.regex(result.err, /note: \d+ files have changed .* backups such as o\S+\.1\.bak\n/);
    for (const name of names) {
      t.true(read(`o/${name}.1.bak`) === before[name], name);
      t.true(read(`o/${name}`) !== before[name], name);
    }
  });

test("a matrix without a record is recognized with CRLF and byte order marks [slow]", async (t) => {
  const { type, list, read, write, removeRecords } = createFolder(t);
  const { code } = await type(matrix);
  removeRecords();
  for (const name of list()) write(`o/${name}`, `\uFEFF${toCrlf(read(`o/${name}`))}`);
  const result = await type(matrix);
  t.is(result.code, code);
  t.regex(result.err, /^quorate: note: \d+ files are not recorded, so they may have been edited/);
});

for (const record of ["missing", "damaged"])
  test(`edited files get backups if the record is ${record}, and others do not [slow]`, async (t) => {
    const { type, list, read, write, removeRecords } = createFolder(t);
    await type(run);
    const names = ["history.txt", "report.html"];
    const edited = names.map((name) => `${read(`o/${name}`)}my note\n`);
    for (const [index, name] of names.entries()) write(`o/${name}`, edited[index]!);
    if (record === "missing") removeRecords();
    else write("o/.quorate-run.json", '{"tool": "quo');
    const { code, err } = await type(run);
    t.is(code, 0);
    t.regex(err, /2 files are not recorded, so they may have been edited, and are kept as backups/);
    t.deepEqual(
      list()
        .filter(isBackup)
        .map((name) => read(`o/${name}`)),
      edited,
    );
    t.like(await type(run), { code: 0, err: "" });
  });

test("a single page backs up a folder's report that has no record", async (t) => {
  const { cli, type, read, write, removeRecords } = createFolder(t);
  await type(run);
  const edited = `${read("o/report.html")}my note\n`;
  write("o/report.html", edited);
  removeRecords();
  const { err } = await cli.type(...run.split(" "), "--report", "o/report.html");
  t.regex(err, /o\/report\.html is not recorded, .* kept as o\/report\.html\.1\.bak/);
  t.true(read("o/report.html.1.bak") === edited);
});

test("reindented and copied files get numbered backups, and an equal backup is reused [slow]", async (t) => {
  const { type, list, read, write, path, readAll } = createFolder(t);
  await type(run);
  const before = readAll();
  const formatted = reindent(read("o/results.json"));
  write("o/results.json.1.bak", "mine");
  for (const _ of [1, 2]) {
    write("o/results.json", formatted);
    t.like(await type(run), {
      code: 0,
      err: "quorate: note: o/results.json has changed since Quorate wrote it, and is kept as o/results.json.2.bak\n",
    });
  }
  await type("run all-well --seed 2", "other");
  for (const name of list("other")) cpSync(path(`other/${name}`), path(`o/${name}`));
  t.is((await type(run)).code, 0);
  t.like(readAll(), before);
  t.deepEqual(
    [1, 2, 3].map((number) => read(`o/results.json.${number}.bak`)),
    ["mine", formatted, read("other/results.json")],
  );
});

test("a run of 0.6.0 in a folder with a record gets backups", async (t) => {
  const { type, list, path } = createFolder(t);
  await type(run);
  cpSync(new URL("../test/released/0.6.0/run", import.meta.url), path("o"), { recursive: true });
  t.is((await type(run)).code, 0);
  t.deepEqual(list().filter(isBackup), [
    "config.json.1.bak",
    "history.jsonl.1.bak",
    "trace.bin.1.bak",
  ]);
});

test("a record is read however an editor has saved it", (t) => {
  const { cli, path, read } = createFolder(t);
  const owner = { kind: "run", root: path("o") } as const;
  writeOutput(memoryIo(cli), owner, [{ name: "a.txt", contents: ["a"] }]);
  const text = `\uFEFF${toCrlf(reindent(read("o/.quorate-run.json")))}`;
  for (const encoding of ["utf8", "utf16le"] as const) {
    writeFileSync(path("o/.quorate-run.json"), text, encoding);
    t.like(readRecord(owner).files, [{ path: path("o/a.txt") }]);
  }
});

test("a backup that fails leaves the earlier result whole, and no lock [needs linux]", (t) => {
  const { cli, path, write, readAll } = createFolder(t);
  // The backup's name exceeds the file system's limit.
  const names = ["a.txt", "x".repeat(252)];
  const store = (text: string) =>
    writeOutput(
      memoryIo(cli),
      { kind: "run", root: path("o") },
      names.map((name) => ({ name, contents: [text] })),
    );
  store("old");
  write(`o/${names[1]}`, "edited");
  t.throws(() => store("new"), { message: "cannot write to o: the file name is too long" });
  t.deepEqual(Object.values(readAll()), ["old", "edited"]);
  t.deepEqual(readdirSync(path("o")), [".quorate-run.json", ...names]);
});

for (const line of [
  `${run} --report o/index.html`,
  "plan --wcu 10 --rate 5/s --duration 1min --out o/index.html",
  "film all-well --seed 1 --out o/index.html",
  "stored o",
])
  test(`${line} fills an empty file, and backs up only a changed page [check]`, async (t) => {
    const { cli, type, list, read, write } = createFolder(t);
    await type(run, "o/run");
    const repeat = () => cli.type(...line.split(" "));
    write("o/index.html", "");
    for (const _ of [1, 2]) t.is((await repeat()).code, 0);
    t.deepEqual(list().filter(isBackup), []);
    const page = read("o/index.html");
    write("o/index.html", toCrlf(page));
    t.regex((await repeat()).err, /is kept as o\/index\.html\.1\.bak/);
    t.true(read("o/index.html") === page);
    t.true(read("o/index.html.1.bak") === toCrlf(page));
  });

test("an --out that names a changed file of a folder backs it up [slow]", async (t) => {
  const { cli, type, read, write } = createFolder(t);
  for (const line of [run, study]) for (const out of ["input", "o"]) await type(line, out);
  for (const [line, name] of [
    ["merge input/results.jsonl", "o/results.jsonl"],
    ["export input --to jepsen-edn", "o/history.txt"],
    ["shrink all-well --seed 1 --bug ack-before-quorum", "o/config.json"],
  ] as const) {
    write(name, "edited");
    await cli.type(...line.split(" "), "--out", name);
    t.is(read(`${name}.1.bak`), "edited");
    t.not(read(name), "edited");
  }
});

test("an empty file is replaced, unless the command's output is redirected to it", async (t) => {
  const { cli, type, list, path, read, write } = createFolder(t);
  for (const screen of ["out", "err"])
    for (const flags of ["--out o", "--report o/report.html"]) {
      write("o/report.html", "");
      const fd = openSync(path("o/report.html"), "w");
      t.teardown(() => closeSync(fd));
      const redirected = cli.with({ [screen]: createScreen({ fd }) });
      const { code, err } = await redirected.type(...`${run} ${flags}`.split(" "));
      t.is(code, 254);
      t.regex(err + read("o/report.html"), /receives this command's redirected output/);
    }
  write("o/report.html", "");
  t.like(await type(run), { code: 0, err: "" });
  t.deepEqual(list().filter(isBackup), []);
});

test("two simultaneous runs wait for the lock, and leave one complete run [slow]", async (t) => {
  const { cli, type, has, path, read, readAll } = createFolder(t);
  const line = "run small.yaml --rate 20/s --seed";
  await type(`${line} 1`);
  const before = readAll();
  const lock = lockFolder(path("o"), writeLock);
  if ("pid" in lock) return t.fail("the first run has kept its lock");
  const children = [2, 3].map((seed) =>
    spawn(process.execPath, [...cliArguments, ...`${line} ${seed} --out o`.split(" ")], {
      cwd: cli.directory,
      stdio: "ignore",
    }),
  );
  const exits = Promise.all(children.map(async (child) => (await once(child, "exit"))[0]));
  const countStaged = () =>
    readdirSync(path("o")).filter((name) => has(`o/${name}/config.json`)).length;
  while (countStaged() < 2 && children.every(({ exitCode }) => exitCode === null))
    await setTimeout(20);
  const during = read("o/config.json");
  lock.release();
  t.deepEqual(await exits, [0, 0]);
  t.is(during, before["config.json"]!);
  const after = readAll();
  t.like(await type(`${line} ${JSON.parse(after["config.json"]!).seed}`), { code: 0, err: "" });
  t.deepEqual(readAll(), after);
});

test("of two simultaneous overviews, one is told that the folder is in use [slow]", async (t) => {
  const { type, read } = createFolder(t);
  const results = await Promise.all(
    [1, 2].map((seed) => type(`run all-well two-cases --seed ${seed}`)),
  );
  t.deepEqual(results.map(({ code }) => code).sort(), [0, 254]);
  t.regex(results.map(({ err }) => err).join(""), /o is in use by another overview/);
  for (const name of ["1-all-well", "2-two-cases"])
    t.is(JSON.parse(read(`o/${name}/config.json`)).seed, results[0]!.code === 0 ? 1 : 2);
});

test("the locks of a killed command do not stop the next one [slow]", async (t) => {
  const { type, write, has } = createFolder(t);
  const { pid } = spawnSync(process.execPath, ["--version"]);
  const locks = [`o/${writeLock}`, "o/.quorate-overview.lock"];
  for (const name of locks) write(name, JSON.stringify({ ...currentProcess, pid }));
  t.is((await type(overview)).code, 0);
  t.deepEqual(locks.filter(has), []);
});

test("a command that has lost its lock does not release the next one's", (t) => {
  const { cli, has, path } = createFolder(t);
  const lost = lockFolder(cli.directory, writeLock);
  rmSync(path(writeLock));
  const states = [lost, lockFolder(cli.directory, writeLock)].map((lock) => {
    if ("release" in lock) lock.release();
    return has(writeLock);
  });
  t.deepEqual(states, [true, false]);
});
