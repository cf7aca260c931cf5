/** Checks that the index of a suite has every property, under each test runner and its name filter. */

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

const jest = ["jest", "--config", '{"rootDir":".","testMatch":["**/*.test.mjs"],"transform":{}}'];
const runners = {
  node: ["node:test", ["node", "--test", "--test-concurrency=1"]],
  "node-in-one-process": ["node:test", ["node", "--test", "--test-isolation=none"]],
  ava: ["ava", ["ava", "--timeout=5m", "--concurrency=1", "test/*.test.mjs"]],
  "ava-in-processes": ["ava", ["ava", "--timeout=5m", "--no-worker-threads", "test/*.test.mjs"]],
  vitest: ["vitest", ["vitest", "run", "--no-file-parallelism", "--testTimeout=120000"]],
  jest: ["@jest/globals", [...jest, "--runInBand", "--testTimeout=120000"]],
  "jest-without-globals": [
    "@jest/globals",
    [...jest, "--injectGlobals=false", "--testTimeout=120000"],
  ],
};

const filterFlags = { node: "--test-name-pattern", ava: "--match", vitest: "-t", jest: "-t" };

/** All properties have one title and one definition site, which is not in a test file. */
const formatSharedModule = (library) => `
import ${library === "ava" ? "test" : "{ test }"} from "${library}";
import * as fc from "fast-check";
import { everyScenarioHolds } from "quorate";

export function property(name, max) {
  const expect = { metrics: { writeLatencyP99: { max } } };
  const scenario = { systems: "dynamodb", workload: { rate: "10/s" }, duration: "1s", expect };
  test(name, (${library === "ava" ? "t" : ""}) => {
    everyScenarioHolds(fc.constant(scenario), { runs: 1, shrinkBudget: 0, title: "fast" });
    ${library === "ava" ? "t.pass();" : ""}
  });
}`;

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function checkRunner(name, library, [program, ...words]) {
  const root = resolve("suites", name);
  const writeTest = (path, ...limits) =>
    write(
      `${root}/${path}`,
      `import { property } from "../property.mjs";\n${limits.map((max) => `property("${max}", "${max}");`).join("\n")}`,
    );
  const run = (folder, status, ...filter) => {
    const env = {
      ...process.env,
      QUORATE_REPORT_DIR: `${root}/reports`,
      NODE_OPTIONS: "--experimental-vm-modules",
    };
    const result = spawnSync(program, [...words, ...filter], {
      cwd: `${root}/${folder}`,
      env,
      encoding: "utf8",
    });
    assert.equal(result.status, status, `${name}: ${result.stdout}${result.stderr}`);
  };
  const read = (page) => readFileSync(`${root}/reports/${page}`, "utf8");
  /** Lists the test files, each followed by the results on the pages that its rows link to. */
  const readIndex = () =>
    [...read("index.html").matchAll(/<b>([^<]*\.mjs)<\/b>|<a href="\.\/([^"]*)"/g)].map(
      ([, file, page]) => file ?? /The property (held|failed)/.exec(read(page))[1],
    );

  rmSync(root, { recursive: true, force: true });
  for (const folder of ["shop", "bank"]) {
    write(`${root}/${folder}/package.json`, "{}");
    write(`${root}/${folder}/vitest.config.mjs`, "export default {};");
    write(`${root}/${folder}/property.mjs`, formatSharedModule(library));
  }
  writeTest("shop/test/注文.test.mjs", "1ms", "1s");
  writeTest("shop/test/検索.test.mjs", "1s");
  writeTest("bank/test/注文.test.mjs", "1s");
  run("shop", 1);
  run("bank", 0);
  const passing = ["bank/test/注文.test.mjs", "held", "shop/test/検索.test.mjs", "held"];
  assert.deepEqual(readIndex(), ["shop/test/注文.test.mjs", "failed", "held", ...passing], name);
  assert.match(read("index.html"), /4 properties: 1 failed, 3 held/, name);

  // AVA does not name the running test, so a property of a shared module gets a second row.
  const repeated = library === "ava" ? ["held"] : [];
  for (let count = 0; count < 2; count += 1) {
    run("shop", 0, filterFlags[program], "1s");
    const rows = ["shop/test/注文.test.mjs", "failed", "held", ...repeated, ...passing];
    assert.deepEqual(readIndex(), rows, `${name} with a filter`);
  }

  renameSync(`${root}/shop/test/注文.test.mjs`, `${root}/shop/test/購入.test.mjs`);
  writeTest("shop/test/購入.test.mjs", "1s");
  run("shop", 0);
  assert.deepEqual(readIndex(), [...passing, "shop/test/購入.test.mjs", "held"], name);
}

for (const [name, [library, command]] of Object.entries(runners))
  checkRunner(name, library, command);
