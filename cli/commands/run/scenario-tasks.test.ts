import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import type { Io } from "../../terminal/io.ts";

const createFile = (question: string): string =>
  `question: ${question}\nsystems: dynamodb-partition\nworkload: { rate: 20/s }\nduration: 1s\n`;

function createFolder(t: ExecutionContext) {
  const cli = createTestCli(t);
  for (const name of ["a", "b"])
    writeFileSync(join(cli.directory, `${name}.yaml`), createFile(`Is ${name} healthy?`));
  const path = (name: string) => join(cli.directory, name);
  const list = (folder = "o") =>
    readdirSync(path(folder), { recursive: true, encoding: "utf8" }).sort();
  return {
    list,
    readAll: () =>
      list().map((name) => {
        const file = path(join("o", name));
        return [name, statSync(file).isFile() && readFileSync(file, "base64")];
      }),
    run: (line: string, io: Partial<Io> = {}) =>
      cli.with(io).type("run", ...line.split(" "), "--seed", "1", "--out", "o"),
  };
}

const createScreen = (write: (text: string) => void, isTerminal = false) => ({
  write,
  isClosed: false,
  isTerminal,
  columns: 80,
});

/** A terminal on which every progress update is drawn. */
function watchProgress(onLine: (line: string) => void): Partial<Io> {
  let now = 0;
  return { now: () => new Date((now += 100)), err: createScreen(onLine, true) };
}

/** Presses Ctrl-C when the progress line contains the text. */
function interruptAt(text: string): Partial<Io> {
  let interrupt = (): void => {};
  const asked = new Promise<void>((resolve) => (interrupt = resolve));
  return {
    ...watchProgress((line) => line.includes(text) && interrupt()),
    askedToEnd: () => asked,
  };
}

test("a pipe gets each answer before the next scenario runs, and the verdict last [slow]", async (t) => {
  let log = "";
  const write = (text: string) => void (log += stripVTControlCharacters(text));
  await createFolder(t).run("a.yaml two-cases b.yaml --report-only --jobs 1", {
    ...watchProgress(write),
    out: createScreen(write),
  });
  const marks = log.matchAll(/[\w.-]+ \(\d of 3\)|Is . healthy\?|^(report|verdict|replay)\b/gm);
  t.deepEqual(
    [...marks].map(([mark]) => mark).filter((mark, index, all) => mark !== all[index - 1]),
    [
      ...["a.yaml (1 of 3)", "Is a healthy?"],
      "two-cases (2 of 3)",
      ...["b.yaml (3 of 3)", "Is b healthy?", "report", "verdict", "replay"],
    ],
  );
});

test("Ctrl-C keeps the finished answers and folders, and the rest of an earlier overview [slow]", async (t) => {
  const { run, list } = createFolder(t);
  const interrupt = () => run("a.yaml b.yaml --report-only", interruptAt("b.yaml"));
  const { code, out } = await interrupt();
  t.is(code, 2);
  t.regex(out, /Is a healthy\?.*1-a.report\.html\nverdict: unknown — .* after 1 of 2 scenarios/s);
  t.notRegex(out, /Is b healthy/);
  const files = ["config.json", "report.html", "results.json"].map((name) => join("1-a", name));
  t.deepEqual(list(), [".quorate-overview.json", "1-a", ...files]);
  await run("a.yaml b.yaml --report-only");
  const before = list();
  t.is((await interrupt()).code, 2);
  t.deepEqual(list(), before);
});

test("Ctrl-C before the first answer writes nothing", async (t) => {
  const { run, list } = createFolder(t);
  const { code, out } = await run("a.yaml b.yaml --json", interruptAt("a.yaml"));
  t.is(code, 2);
  t.like(JSON.parse(out), { verdict: "unknown", interrupted: true, report: null, runs: [] });
  t.deepEqual(list("."), ["a.yaml", "b.yaml"]);
});

test("an interrupted command fails if a finished scenario has failed", async (t) => {
  const line = "goes-wrong b.yaml --report-only --no-shrink";
  const { code, out } = await createFolder(t).run(line, interruptAt("b.yaml"));
  t.is(code, 1);
  t.regex(out, /^verdict: broken — The run was interrupted after 1 of 2 scenarios\. goes-wrong: /m);
});

test("the output and the files of several scenarios do not depend on --jobs [slow]", async (t) => {
  const { run, readAll } = createFolder(t);
  const line = "a.yaml two-cases b.yaml --bill";
  const expected = [await run(`${line} --jobs 1`), readAll()];
  t.deepEqual([await run(`${line} --jobs 2`), readAll()], expected);
});

test("a scenario after a crashed one leaves no files, on any thread", async (t) => {
  const { run, list } = createFolder(t);
  t.is((await run("a.yaml crashes b.yaml --jobs 2")).code, 255);
  t.deepEqual(
    list().filter((name) => !name.startsWith("1-a")),
    [".quorate-overview.json"],
  );
});
