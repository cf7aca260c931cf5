import { spawnSync } from "node:child_process";
import test from "ava";
import { listCoveredModules } from "./module-coverage.js";
import { root } from "./paths.js";
import { isAvailable } from "./requirements.js";
import { selectTier } from "./tags.js";
import { transpile } from "./transpile.js";

const runWithoutPrograms = (...args: readonly string[]) =>
  spawnSync(process.execPath, args, { cwd: root, env: { PATH: "" }, encoding: "utf8" });

test("tagged tests belong to the long tier", (t) => {
  t.is(selectTier("a long log [1, 2]"), "quick");
  t.is(selectTier("a property [long] (with seed=1)"), "long");
  t.is(selectTier("a page [needs chromium]"), "long");
});

test("a misspelled requirement is an error, not a skip", (t) => {
  t.throws(() => isAvailable("redis"), { message: /unknown tag \[needs redis\].*redis-server/ });
});

test("tests are reported as skipped when their servers are missing [long]", (t) => {
  const file = "sim/systems/relational/schedules/real-servers.test.ts";
  const { status, stdout } = runWithoutPrograms(
    "node_modules/ava/entrypoints/cli.mjs",
    "--tap",
    file,
  );
  t.is(status, 0);
  t.regex(stdout, /# pass 0\n# skip 2\n/);
});

test("CI's check of installed programs fails and names the missing ones", (t) => {
  const { status, stderr } = runWithoutPrograms("scripts/check-programs.js");
  t.is(status, 1);
  for (const name of ["aws", "boto3", "chromium", "mongod", "mysqld", "postgres", "redis-server"])
    t.true(stderr.includes(name), name);
});

for (const [script, setup, message] of [
  ["conformance", "unset CONFORMANCE_SUITE", /set CONFORMANCE_SUITE/],
  ["engines", "micromamba() { return 1; }; export -f micromamba", /could not install Node 22/],
] as const) {
  test(`.ci/${script} fails without its input [needs bash]`, (t) => {
    const { status, stderr } = spawnSync("bash", ["-c", `${setup}; bash .ci/${script}`], {
      cwd: root,
      encoding: "utf8",
    });
    t.is(status, 1);
    t.regex(stderr, message);
  });
}

test("importing a module covers it only if it has no functions", (t) => {
  const scripts = Object.entries({ data: [1], imported: [1, 0], called: [1, 0, 3] }).map(
    ([url, counts]) => ({ url, functions: counts.map((count) => ({ ranges: [{ count }] })) }),
  );
  t.deepEqual(listCoveredModules(scripts), ["data", "called"]);
});

test("the compiler rewrites imports but not strings that look like them", async (t) => {
  const text = '`\nimport { b } from "./b.ts"; import("./c.ts")`';
  const code = await transpile(
    `import { a } from "./a.ts"; a(${text});`,
    new URL("sim/x.ts", root),
  );
  t.true(code.includes('from "./a.js"'));
  t.true(code.includes(text));
});

test("stack traces name the TypeScript source", (t) => {
  t.regex(new Error("here").stack!, /test-tools\.test\.ts:\d+/);
});
