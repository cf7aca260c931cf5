/**
 * Runs every step script. UPDATE_STEPS=1 rewrites the transcripts. Review the diff before
 * committing it: a transcript shows what the protocol does, and the script's first line says what
 * it should do.
 */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { groupBugs } from "../../../../sim/systems/dynamodb/bugs.ts";
import { runScript } from "../../../engine/step-scripts/run-script.test-helper.ts";
import {
  formatScript,
  listCommands,
  parseScript,
} from "../../../engine/step-scripts/script.test-helper.ts";
import { replicas } from "./replicas.test-helper.ts";

const folder = new URL("./", import.meta.url);

const sorted = (names: readonly string[]): string[] =>
  names.toSorted((left, right) => (left < right ? -1 : 1));

/** Lists the script paths, relative to `folder`. */
const scriptsIn = (path: string): string[] =>
  sorted(readdirSync(new URL(path, folder)).filter((name) => name.endsWith(".txt"))).map(
    (name) => path + name,
  );

const textOf = (path: string): string => readFileSync(new URL(path, folder), "utf8");
const ranAgain = (text: string): string => formatScript(runScript(parseScript(text), replicas));

const sound = scriptsIn("./");
const wrong = scriptsIn("./bugs/");

for (const path of [...sound, ...wrong]) {
  const text = textOf(path);
  test(`${path}: ${text.split("\n", 1)[0]!.slice(2)}`, (t) => {
    const found = ranAgain(text);
    if (process.env.UPDATE_STEPS === "1" && found !== text) {
      writeFileSync(new URL(path, folder), found);
    }
    t.is(found, textOf(path), `${path} differs; read it, then rewrite it with UPDATE_STEPS=1`);
  });
}

test("every script begins with a claim and its source", (t) => {
  t.true(sound.length > 0);
  for (const path of sound) t.regex(firstLine(path), /^# [A-Z][^()]+ \(.*§\d.*\)$/, path);
  for (const path of wrong) t.regex(firstLine(path), /^# WRONG: [A-Z][^()]+ \(.*§\d.*\)$/, path);
});

test("every injected bug of a replication group has a script that shows it", (t) => {
  const shown = wrong.map(bugOf);
  t.deepEqual(shown, sorted(Object.keys(groupBugs)));
});

test("a bug's script has the same steps as a correct script but a different outcome", (t) => {
  for (const path of wrong) {
    const bug = bugOf(path);
    const text = textOf(path);
    const model = /^# The steps of (\S+\.txt), with a bug injected\.$/m.exec(text)?.[1];
    t.true(sound.includes(`./${model}`), `${path} does not name a correct script`);
    const without = text.replace(` bug=${bug}`, "");
    t.not(without, text, `${path} does not switch ${bug} on`);
    const steps = parseScript(without);
    t.deepEqual(listCommands(steps), listCommands(parseScript(textOf(`./${model}`))), path);
    t.not(formatScript(runScript(steps, replicas)), without, `${path}: ${bug} makes no difference`);
  }
});

test("README.md shows an example of every command", (t) => {
  const text = readFileSync(new URL("./README.md", import.meta.url), "utf8");
  const shown = text.split("```text\n")[1]?.split("\n```")[0];
  t.is(
    shown,
    Object.values(replicas.commands)
      .map(({ example }) => example)
      .join("\n"),
  );
});

const bugOf = (path: string): string => path.replace("./bugs/", "").replace(".txt", "");
const firstLine = (path: string): string => textOf(path).split("\n", 1)[0]!;
