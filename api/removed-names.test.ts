/**
 * A name may leave the API reference only with an upgrade step. `last-release-names.txt` has the
 * names of the last release, and `UPDATE_RELEASE=1` rewrites it when a version is released.
 */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { version } from "../scenarios/engine/runner/version.ts";

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), "utf8");
const namesPath = "last-release-names.txt";

/** The fields and methods of each export. Those of nested types and of options count as its own. */
type Names = ReadonlyMap<string, readonly string[]>;

function listNames(page: string): Names {
  const deprecated = page.match(/(?<=^\| `)\w+(?=` \|)/gm) ?? [];
  const declarations = page
    .match(/(?<=^```ts\n).*?(?=^```$)/gms)!
    .join("")
    .replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, "")
    .split(/^(?:export )?(?:async )?(?:function\*?|const|class|interface|type) /m)
    .slice(1);
  const member = /(?<=readonly )\w+(?=\??:)|(?<=^ +(?:get )?)[a-z]\w*(?=\??[(<])/gm;
  const names = new Map<string, readonly string[]>(deprecated.map((name) => [name, []]));
  for (const declaration of declarations) {
    const name = /^\w+/.exec(declaration)![0];
    names.set(name, [...new Set(declaration.match(member)).union(new Set(names.get(name)))]);
  }
  return names;
}

/** The first line is the version. Each other line has an export, followed by its members. */
const formatRelease = (release: string, names: Names): string =>
  `${[release, ...[...names].map((entry) => entry.flat().join(" ")).sort()].join("\n")}\n`;

function parseRelease(text: string): { release: string; names: Names } {
  const [release = "", ...lines] = text.trim().split("\n");
  const rows = lines.map((line) => line.split(" "));
  return { release, names: new Map(rows.map(([name = "", ...members]) => [name, members])) };
}

/** A name is announced if an entry above that of the release has it in a code span. */
function findUnannounced(released: string, page: string, changelog: string): readonly string[] {
  const { release, names } = parseRelease(released);
  const current = listNames(page);
  const [newer = ""] = changelog.split(`\n## ${release}\n`);
  const announced = new Set(newer.match(/`[^`]+`/g)?.flatMap((span) => span.split(/\W+/)));
  return [...names].flatMap(([name, members]) => {
    const remaining = current.get(name);
    if (remaining === undefined) return announced.has(name) ? [] : [name];
    return members
      .filter((member) => !remaining.includes(member) && !announced.has(member))
      .map((member) => `${name}.${member}`);
  });
}

test("the changelog has every name that left the API reference since the last release", (t) => {
  const page = read("../docs/generated/api.md");
  t.deepEqual(
    findUnannounced(read(namesPath), page, read("../CHANGELOG.md")),
    [],
    "give each name an upgrade step in CHANGELOG.md",
  );
  if (process.env.UPDATE_RELEASE === "1")
    writeFileSync(new URL(namesPath, import.meta.url), formatRelease(version, listNames(page)));
});

test("the stored names are from the same release as the stored fingerprints", (t) => {
  const fingerprints = JSON.parse(read("../scenarios/test/golden/last-release.json"));
  const isUpdating = process.env.UPDATE_RELEASE === "1";
  t.is(parseRelease(read(namesPath)).release, isUpdating ? version : fingerprints.version);
});

test("a removed export, field or method needs a code span in a newer entry", (t) => {
  const toPage = (code: string) => `\`\`\`ts\n${code}\n\`\`\`\n`;
  const before = `${toPage(`interface Options {
  /** Unlike readonly commented: this is a field. */
  readonly kept: number;
  readonly nested?: { readonly inner: string };
  onDone?(): void;
}
class Failure {
  get least(): Scenario;
}
async function run(options: { readonly seed: number }): Promise<void>`)}| \`start\` | \`run\` |\n`;
  const after = toPage("interface Options {\n  readonly kept: number;\n}\nclass Failure");
  const released = formatRelease("0.1.0", listNames(before));
  const find = (newer: string, older = "") =>
    findUnannounced(released, after, `\n## 0.2.0\n${newer}\n## 0.1.0\n${older}`);
  const removed = [
    "Failure.least",
    "Options.nested",
    "Options.inner",
    "Options.onDone",
    "run",
    "start",
  ];
  const step = "Remove `least`, `nested.inner`, `onDone`, `run()` and `start`.";
  t.deepEqual(find(step), []);
  t.deepEqual(find("", step), removed);
  t.deepEqual(find(step.replaceAll("`", "")), removed);
  t.deepEqual(find(step.replace("run()", "runAll()")), ["run"]);
  t.deepEqual(findUnannounced(released, before, ""), []);
});
