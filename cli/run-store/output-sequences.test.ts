/**
 * Runs random sequences of commands and user edits in shared and nested folders. The oracle has its
 * own model of who wrote each file, and looks only at the files and the terminal.
 */

import { readFileSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { propertySeed } from "../../scripts/seed-properties.js";
import { createFolder, lines } from "./output-folder.test-helper.ts";

const folders = ["o", "o", "o", "o/1-all-well", "o/20261231-all-well", "o/all-well", "o/docs"];

/** The file that a kind of command writes only when its result is complete. */
const mainFiles: Record<string, string> = {
  run: "config.json",
  comparison: "config.json",
  overview: "overview.html",
  sweep: "results.jsonl",
  matrix: "results.jsonl",
  site: "index.html",
};

const folderCommands = [
  ["run", lines.run],
  ["run", "run two-cases --seed 2 --report-only"],
  ["run", lines.claims],
  ["overview", lines.overview],
  ["overview", "run two-cases all-well --seed 2 --report-only"],
  ["overview", "run all-well crashes --seed 3"],
  ["sweep", lines.study],
  ["sweep", "sweep two-cases --seeds 1..3"],
  ["sweep", "fuzz dynamo --seeds 1..1 --max-events 100"],
  ["sweep", `${lines.sweep} --bug ack-before-quorum`],
  ["matrix", lines.matrix],
  ["comparison", lines.comparison],
  ["comparison", lines.comparisonOfSeeds],
  ["site", lines.site],
  ["site", "site two-cases"],
  ["site", "site all-well crashes"],
] as const;

const fileCommands = [
  ["merge input/results.jsonl", "results.jsonl"],
  ["export input --to jepsen-edn", "history.txt"],
  ["film all-well --seed 1", "report.html"],
  ["plan --wcu 10 --rate 5/s --duration 1min", "index.html"],
  ["shrink all-well --seed 1 --bug ack-before-quorum", "config.json"],
] as const;

const names = [...new Set(Object.values(mainFiles)), "report.html", "history.txt", "runs.csv"];

const backupSuffix = /\.\d+\.bak$/;

const folder = fc.constantFrom(...folders);
const step = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      command: fc.constantFrom(...folderCommands),
      folder,
      interrupts: fc.constantFrom(false, false, false, true),
    }),
  },
  { weight: 1, arbitrary: fc.record({ fileCommand: fc.constantFrom(...fileCommands), folder }) },
  { weight: 1, arbitrary: fc.record({ create: fc.constantFrom(...names, "notes.txt"), folder }) },
  {
    weight: 2,
    arbitrary: fc.record({ change: fc.constantFrom("edit", "crlf", "copy"), pick: fc.nat() }),
  },
);

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
type Files = ReadonlyMap<string, { readonly bytes: Buffer; readonly version: string }>;

async function runSequence(t: ExecutionContext, steps: readonly Step[], seen: Set<string>) {
  const { cli, type, path, list, read, write } = createFolder(t);
  for (const line of [lines.run, lines.sweep]) await type(line, "input");
  /** "user", or the kind and the folder of the command that last wrote the file. */
  const writers = new Map<string, string>();
  /** The output that has changed since its writer stored it. */
  const changed = new Set<string>();
  const markWritten = (name: string) => {
    if ((writers.get(name) ?? "user") === "user") writers.set(name, "user");
    else changed.add(name);
    finishedSweeps.delete(name);
  };
  const finishedSweeps = new Set<string>();
  const getVersion = (name: string) => {
    const stats = statSync(path(name), { throwIfNoEntry: false });
    return stats && `${stats.ino} ${stats.mtimeMs}`;
  };
  const readFiles = (): Files =>
    new Map(
      list()
        .map((name) => join("o", name))
        .map((name) => [name, { bytes: readFileSync(path(name)), version: getVersion(name)! }]),
    );
  const ensure = (holds: boolean, message: string) => {
    if (!holds) throw new Error(message);
  };

  for (const each of steps) {
    const before = readFiles();
    const isRewritten = (name: string) =>
      getVersion(name) !== undefined && getVersion(name) !== before.get(name)?.version;
    /** Checks that changed output is kept, and that only changed output gets a backup. */
    const checkBackups = (after: Files, err: string) => {
      const backups = [...after.keys()].filter((name) => backupSuffix.test(name));
      for (const name of backups.filter(isRewritten)) {
        ensure(changed.has(name.replace(backupSuffix, "")), `${name} is needless`);
        ensure(err.includes(".bak"), `${name} came without a message`);
        writers.set(name, "user");
        seen.add("backup");
      }
      for (const name of changed) {
        if (after.has(name) && !isRewritten(name)) continue;
        const isKept = backups.some(
          (backup) =>
            backup.startsWith(name) && after.get(backup)!.bytes.equals(before.get(name)!.bytes),
        );
        ensure(isKept || writers.get(name) === "user", `the changed ${name} is lost`);
        changed.delete(name);
      }
    };
    if ("create" in each) {
      write(join(each.folder, each.create), "mine\n");
      // A single page has no record, so only its content shows who wrote it.
      if (writers.get(join(each.folder, each.create)) === "page")
        writers.delete(join(each.folder, each.create));
      markWritten(join(each.folder, each.create));
    } else if ("change" in each) {
      const source = [...before.keys()][each.pick % before.size];
      if (source === undefined) continue;
      const isCopy = each.change === "copy";
      const target = isCopy ? join(dirname(source), `my-${basename(source)}`) : source;
      const text = each.change === "crlf" ? read(source).replaceAll("\n", "\r\n") : read(source);
      write(target, text + (isCopy ? "" : "\n"));
      markWritten(target);
    } else if ("fileCommand" in each) {
      const [line, name] = each.fileCommand;
      const target = join(each.folder, name);
      const { err } = await cli.type(...line.split(" "), "--out", target);
      const after = readFiles();
      checkBackups(after, err);
      for (const [other, { bytes }] of before)
        ensure(other === target || !!after.get(other)?.bytes.equals(bytes), `${other} is lost`);
      if (!isRewritten(target)) continue;
      // Merged results take the place of a sweep's own.
      if (line.startsWith("merge")) writers.set(target, "merge");
      else if (!name.endsWith(".html")) markWritten(target);
      else if ((writers.get(target) ?? "user") === "user") writers.set(target, "page");
    } else {
      const [kind, line] = each.command;
      // Claims are stored as single runs, each in its own folder.
      const getRoot = (name: string) => (line === lines.claims ? dirname(name) : each.folder);
      const getWriter = (name: string) => `${kind} ${getRoot(name)}`;
      const isReplaced = (name: string) =>
        isRewritten(join(getRoot(name), mainFiles[kind]!)) ||
        (kind === "overview" && isRewritten(join(dirname(name), "config.json")));
      // A kill leaves the files as they are whenever the command reads the clock.
      const missingEarly = new Set<string>();
      const now = () => {
        for (const name of before.keys())
          if (getVersion(name) === undefined && !isReplaced(name)) missingEarly.add(name);
        return new Date(0);
      };
      const user = cli.with({ now, ...(each.interrupts && { askedToEnd: () => setImmediate() }) });
      const { code, err } = await type(line, each.folder, user);
      ensure(missingEarly.size === 0, `${[...missingEarly]} went before their replacement`);
      const after = readFiles();
      checkBackups(after, err);
      for (const [name, { bytes }] of before) {
        if (writers.get(name) === "user")
          ensure(!!after.get(name)?.bytes.equals(bytes), `the user's ${name} is lost`);
        else if (!after.has(name)) {
          ensure(writers.get(name) === getWriter(name), `${name} of ${writers.get(name)} is lost`);
          ensure(isReplaced(name), `${name} has no replacement`);
          ensure(
            err.includes(name.slice(getRoot(name).length + 1)),
            `${name} went without a message`,
          );
          writers.delete(name);
          seen.add("removal");
        }
      }
      const written = [...after.keys()].filter(
        (name) => isRewritten(name) && !backupSuffix.test(name),
      );
      ensure(code !== 254 || written.length === 0, `a rejected command wrote ${written}`);
      for (const name of written) {
        ensure(name.startsWith(`${each.folder}/`), `${name} is outside the folder`);
        writers.set(name, getWriter(name));
        if (basename(name) !== "results.jsonl") continue;
        const isFinished = !JSON.parse(read(name).split("\n")[0]!).interrupted;
        ensure(isFinished || !finishedSweeps.has(name), `the finished ${name} is lost`);
        if (isFinished) finishedSweeps.add(name);
        else seen.add("interruption");
      }
      if (code === 254) seen.add("rejection");
      // Only a file of the user may stop a command.
      const namesOwnFile = [...writers].some(
        ([name, writer]) =>
          writer === "user" && err.includes(`${dirname(name)} contains ${basename(name)},`),
      );
      ensure(code !== 254 || namesOwnFile, `needless rejection: ${err}`);
    }
  }
}

test("no sequence of commands loses a file of the user, or a result before its replacement [slow]", async (t) => {
  const seen = new Set<string>();
  const steps = fc.array(step, { minLength: 12, maxLength: 16 });
  await fc.assert(
    fc.property(steps, (each) => runSequence(t, each, seen)),
    {
      seed: propertySeed,
      numRuns: 12,
      endOnFailure: true,
      plugins: [fc.unbiased(), fc.defaultReporter({ includeErrorInReport: true })],
      noDefaultPlugins: true,
    },
  );
  t.deepEqual([...seen].sort(), ["backup", "interruption", "rejection", "removal"]);
});
