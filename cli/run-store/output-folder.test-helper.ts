import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import type { ExecutionContext } from "ava";
import { createTestCli, type TestCli } from "../commands.test-helper.ts";

const small = "systems: [dynamo]\nworkload: { rate: 2/s, keys: 1 }\nduration: 1s\n";

export const lines = {
  run: "run all-well --seed 1",
  overview: "run all-well two-cases --seed 1",
  sweep: "sweep all-well --seeds 1..1",
  study: "run all-well --seeds 1..2",
  matrix: "run small.yaml --faults each --max-events 100",
  comparison: "compare small.yaml --systems dynamo --seed 1",
  comparisonOfSeeds: "compare small.yaml --systems dynamo --seeds 1..2",
  claims: "run --claims F3",
  site: "site all-well",
};

export function createFolder(t: ExecutionContext) {
  const cli = createTestCli(t);
  const path = (name: string) => join(cli.directory, name);
  const read = (name: string) => readFileSync(path(name), "utf8");
  const write = (name: string, text: string) => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
  };
  const listAll = (folder: string) =>
    (existsSync(path(folder))
      ? readdirSync(path(folder), { recursive: true, withFileTypes: true })
      : []
    )
      .filter((each) => each.isFile())
      .map((each) => relative(path(folder), join(each.parentPath, each.name)))
      .sort();
  /** Omits hidden files, and the state of an unfinished sweep. */
  const list = (folder = "o") =>
    listAll(folder).filter((name) => !/(^|\/)(\.|journal\.jsonl$|sweep\.lock$)/.test(name));
  write("small.yaml", small);
  write("crash.yaml", `${small}faults: [{ at: 200ms, crash: storage-a-1, until: 300ms }]\n`);
  return {
    cli,
    path,
    read,
    write,
    list,
    has: (name: string) => existsSync(path(name)),
    type: (line: string, out = "o", user: TestCli = cli) =>
      user.type(...line.split(" "), "--jobs", "1", "--out", out),
    readAll: (folder = "o") =>
      Object.fromEntries(list(folder).map((name) => [name, read(join(folder, name))])),
    /** Leaves the folder without a record of its files. */
    removeRecords() {
      for (const name of listAll("o").filter((each) => each.includes(".quorate-")))
        rmSync(path(join("o", name)));
    },
  };
}
