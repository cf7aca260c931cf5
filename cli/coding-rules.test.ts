/**
 * Enforces coding conventions that the linter cannot check. Each rule names what to use instead.
 */

import { globSync, readdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import { messagesConserved } from "../properties/checks/invariants/messages-conserved.ts";
import type { SystemChecks } from "../properties/contracts/system-checks.ts";
import { groupBy } from "../sim/parts/collections/group-by.ts";

const root = fileURLToPath(new URL("../", import.meta.url));

const filesUnder = (folder: string): string[] =>
  readdirSync(root + folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts") && !/\.(test|test-helper)\.ts$/.test(name))
    .map((name) => `${folder}/${name.replaceAll("\\", "/")}`);

/** They include the search and chart libraries, which simulate nothing. Our sources are checked. */
const bundledScripts = "reports/layout/page-scripts.generated.ts";

const pure = ["sim", "scenarios", "properties", "reports"]
  .flatMap(filesUnder)
  .filter((file) => file !== bundledScripts && !file.endsWith("/schema-types.generated.ts"));

/** Constructs that make a run depend on the machine, the JavaScript engine or the current time. */
const banned: readonly (readonly [pattern: RegExp, instead: string, except?: RegExp])[] = [
  [/\bDate\b\s*[.(]|new Date\b/, "event.at, or times given as data", /timestamp\.ts$/],
  [/\bperformance\s*\./, "event.at"],
  [/\bMath\.random\b/, "effects.pick, a range in setTimer, or a named stream"],
  [/\bcrypto\b\s*\./, "a named stream"],
  [
    /\basync\s+(function|\()|\bawait\s|\bnew Promise\b|\bPromise\./,
    "the event queue",
    // These files import a system's code on demand, before a run starts. The scripts of the playground
    // and the overview wait for their worker and simulate nothing. The PNG export waits for an image.
    /^scenarios\/(comparison\/(contenders|port-scenario|deployments)|study\/study|engine\/overrides\/edit-scenario|fault-matrix\/(columns|matrix-plan|run-matrix)|systems\/registry\/databases|scenario-file\/(scenario-file|scenario-reader|deployment\/systems))\.ts$|^reports\/browser\/(playground|plan-tab|overview|chart-export)[\w-]*\.ts$/,
  ],
  [/\bset(Timeout|Interval|Immediate)\b|\bqueueMicrotask\b/, "effects.setTimer"],
  [/\bMath\.(log|log2|log10|log1p|exp|expm1|sin|cos|tan|pow|cbrt|sinh|tanh)\b/, "exact-math.ts"],
  [/[\w)\]]\s\*\*\s/, "multiplication, or exact-math.ts"],
  [/\.localeCompare\b|\.toLocale\w+|\bIntl\b/, "comparison of code units, our own formatting"],
  // The default sort is correct for typed arrays (numeric) and for map keys (by code unit).
  [
    /\.(sort|toSorted)\(\)/,
    "a comparison: sort() sorts as text",
    /(quantile|known-versions|order-edges|ordered-map|etcd-stores)\.ts$/,
  ],
  [/\bprocess\s*\.(?!\s*ts)/, "arguments: only cli touches the process"],
  [/\bFIXME\b|\bTODO\b|\bXXX\b/, "doing it, or an issue"],
];

for (const [pattern, instead, except] of banned) {
  test(`no file in the deterministic folders matches ${pattern.source}; use instead: ${instead} [check]`, (t) => {
    const found = pure
      .filter((file) => except === undefined || !except.test(file))
      .flatMap((file) =>
        withoutComments(readFileSync(root + file, "utf8"))
          .split("\n")
          .flatMap((line, index) => (pattern.test(line) ? [`${file}:${index + 1} ${line}`] : [])),
      );
    t.deepEqual(found, []);
  });
}

/**
 * Strips comments but preserves line numbers. Strings are kept, because a banned word in a string
 * is probably a bug too.
 */
const withoutComments = (text: string): string =>
  text
    .replaceAll(/\/\*[\s\S]*?\*\//g, (comment) => comment.replaceAll(/[^\n]/g, ""))
    .replaceAll(/(^|\s)\/\/.*$/gm, "");

test("only the migrations mention an earlier release", (t) => {
  const release = /\b0\.[1-9]\d*\.0\b|\b(earlier|older|previous) releases?\b|@deprecated/i;
  const sources = [...pure, ...["aws", "api", "cli"].flatMap(filesUnder)];
  const mentions = sources
    .filter((file) => !/^cli\/migrations\/|^scenarios\/engine\/runner\/version\.ts$/.test(file))
    .flatMap((file) => {
      const mention = release.exec(readFileSync(root + file, "utf8"));
      return mention ? `${file}: ${mention[0]}` : [];
    });
  t.deepEqual(
    mentions,
    [],
    "convert stored data in cli/migrations, and keep no code for old programs",
  );
});

test("every run checks all invariants of its system and all generic invariants", async (t) => {
  const inFolder = filesUnder("properties")
    .filter((file) => file.includes("/invariants/"))
    .map((file) => file.replace(/^.*\//, "").replace(".ts", ""));
  const declared = new Set([messagesConserved.name]);
  for (const file of pure.filter((path) => /^properties\/systems\/[^/]+\/checks\.ts$/.test(path))) {
    const exported: Record<string, Partial<SystemChecks>> = await import(`../${file}`);
    for (const { name } of Object.values(exported).flatMap(({ invariants = [] }) => invariants)) {
      declared.add(name);
    }
  }
  t.deepEqual([...declared].sort(compare), inFolder.sort(compare));
});

test("counts in messages use the correct singular or plural: 1 item, 2 items", (t) => {
  const plural = /\$\{[^}]*\.(length|size)\} (\w+ )?(?!is|has|was|times|names|invariants)[a-z]+s\b/;
  const thrown = /Error\(|Violation\(/;
  const found = [...pure, ...filesUnder("aws"), ...filesUnder("cli")].flatMap((file) =>
    readFileSync(root + file, "utf8")
      .split("\n")
      .flatMap((line) =>
        plural.test(line) && !thrown.test(line) ? [`${file}: ${line.trim()}; use counted()`] : [],
      ),
  );
  t.deepEqual(found, []);
});

/** Matches a search in a variable that holds prose. Replacing text is not covered. */
const prose = "\\b(?:message|note|remark|sentence|warning|caveat|headline)";
const proseSearch = new RegExp(
  `${prose}\\??\\.(?:includes|startsWith|endsWith|match|matchAll|search|indexOf|split)\\(|\\.(?:test|exec)\\([\\w.]*${prose}\\)`,
);

test("no code searches our own notes or error messages; add a field to the note or error [check]", (t) => {
  const found = [...pure, ...["aws", "api", "cli"].flatMap(filesUnder)].filter((file) =>
    proseSearch.test(withoutComments(readFileSync(root + file, "utf8"))),
  );
  const allowed = {
    "aws/table-files/hcl-parser.ts": "errors of synckit",
    "cli/catalog/user-scenario/user-code-error.ts": "errors of Node.js",
    "cli/commands/command.ts": "errors of commander",
    "cli/commands/sweep/redis/connect.ts": "errors of Redis",
    "cli/migrations/run-files.ts": "notes that earlier releases stored",
    "reports/browser/playground.ts": "final punctuation",
    "scenarios/engine/model-checker/explore.ts": "the check's name in a model's result",
    "sim/kernel/check-mode/checked.ts": "errors of V8",
  };
  t.deepEqual(found.sort(compare), Object.keys(allowed));
});

test("no test passes fc.assert to t.notThrows, which ignores its promise and hides it from the linter", (t) => {
  const found = globSync("{sim,scenarios,properties,reports,aws,api,cli,bench,scripts}/**/*.ts", {
    cwd: root,
  }).filter((file) =>
    /\bt\.notThrows\(\s*(async )?\(\) =>\s*fc\s*\.assert\(/.test(readFileSync(root + file, "utf8")),
  );
  t.deepEqual(found, [], "use await t.notThrowsAsync(fc.assert(…))");
});

/** Comments and imports do not count, so that the limit is never a reason to cut an explanation. */
const countCodeLines = (text: string): number =>
  text.replace(/^import [^;]*;\n|^ *(\/\/|\/?\*).*\n/gm, "").split("\n").length - 1;

test("no file in the deterministic folders exceeds its size limit", (t) => {
  const long = pure
    .map((file) => ({ file, lines: countCodeLines(readFileSync(root + file, "utf8")) }))
    .filter(({ lines }) => lines > 330);
  t.deepEqual(long, []);
});

test("no folder has over 40 source files", (t) => {
  const sources = [...pure, ...["aws", "api", "cli"].flatMap(filesUnder)];
  const folders = groupBy(
    sources.filter((file) => !file.endsWith(".generated.ts")),
    dirname,
  );
  t.deepEqual(
    [...folders].flatMap(([folder, files]) => (files.length > 40 ? folder : [])),
    [],
  );
});

const compare = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);
