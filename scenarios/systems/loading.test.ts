/**
 * Running one database must not load another. This is checked by following the imports in the
 * source.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { scenarioFiles } from "../test/baselines/scenario-names.test-helper.ts";

const scenarios = new URL("../", import.meta.url);

/** Returns all files that this one loads, transitively. `import type` loads nothing. */
function loadedWith(file: URL, seen = new Set<string>()): ReadonlySet<string> {
  if (seen.has(file.href)) return seen;
  seen.add(file.href);
  const text = readFileSync(file, "utf8");
  const imports = /^(?:import|export)\s+(?!type\b)(?:[^"';]*?\sfrom\s+)?"(\.[^"]+)"/gm;
  for (const [, path] of text.matchAll(imports)) loadedWith(new URL(path!, file), seen);
  return seen;
}

const systemsIn = (files: ReadonlySet<string>): readonly string[] => [
  ...new Set([...files].flatMap((file) => /\/sim\/systems\/([^/]+)\//.exec(file)?.[1] ?? [])),
];

test("the runner loads no system", (t) => {
  const files = loadedWith(new URL("engine/run.ts", scenarios));
  t.true(files.size > 50);
  t.deepEqual(systemsIn(files), []);
});

test("the list of databases loads no system", (t) => {
  t.deepEqual(systemsIn(loadedWith(new URL("systems/registry/databases.ts", scenarios))), []);
});

for (const name of readdirSync(new URL("systems/", scenarios)).filter((file) =>
  existsSync(new URL(`systems/${file}.ts`, scenarios)),
)) {
  test(`${name} loads no other system`, (t) => {
    t.deepEqual(systemsIn(loadedWith(new URL(`systems/${name}.ts`, scenarios))), [name]);
  });
}

test("a scenario loads only the systems of its cases [slow]", async (t) => {
  let checked = 0;
  for (const [name, file] of scenarioFiles) {
    const ties = [...readFileSync(file, "utf8").matchAll(/"\.\.\/\.\.\/systems\/([^"/]+)\.ts"/g)];
    if (ties.length === 0) continue;
    checked += 1;
    t.deepEqual(
      [...systemsIn(loadedWith(file))].sort(),
      [...new Set(ties.map(([, tie]) => tie!))].sort(),
      name,
    );
  }
  t.true(checked > 40);
});
