import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { parseHTML } from "linkedom";
import { parse } from "yaml";
import { checkBothLayouts, openBrowser, openPage } from "../../reports/browser.test-helper.ts";
import { withFixedSeed } from "../../scenarios/property-tests/fixed-seed.test-helper.ts";
import { cacheArguments } from "../../scripts/node-arguments.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import {
  buildScenario,
  CheckFailure,
  everySeedHolds,
  simulate,
  everyScenarioHolds as testProperty,
} from "../index.ts";

const everyScenarioHolds = withFixedSeed(testProperty);

function createFolder(t: ExecutionContext): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-property-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  return folder;
}

function read(path: string) {
  const { document } = parseHTML(readFileSync(path, "utf8"));
  const getText = (element: Element | null) =>
    element?.textContent?.replaceAll("\u00a0", " ") ?? "";
  const rows = [...document.querySelectorAll("#cases tbody tr")].map((row) =>
    [...row.children].map(getText),
  );
  return {
    rows,
    getRow: (name: string) => rows.find(([first]) => first === name)!,
    get: (selector: string) => getText(document.querySelector(selector)),
    links: [...document.querySelectorAll("a")].map((it) => decodeURI(it.getAttribute("href")!)),
  };
}

const base = { systems: "dynamodb-partition:strong", workload: { rate: 30 }, duration: "6s" };
const pauses = (expect: object, rest = {}) =>
  fc.integer({ min: 300, max: 900 }).map((length) => ({
    ...base,
    faults: [{ at: "1s", pause: "leader", for: `${length}ms` }],
    expect,
    ...rest,
  }));

test("the page of a pass has the statistics of its runs, and the file of the worst [check]", (t) => {
  const page = join(createFolder(t), "new folder", "a page.html");
  const rates = [10, 20, 30, 40, 50];
  const expect = { holds: "linearizable", metrics: { requests: { max: 1_000 } } };
  const values = rates.map((rate) => ({ ...base, workload: { rate }, seed: 1, expect }));
  const counts = rates.map(
    (rate) =>
      simulate(buildScenario({ ...base, workload: { rate } } as never)).cases[0]!.metrics.requests!,
  );
  t.is(everyScenarioHolds(fc.constantFrom(...values), { runs: 5, page }), undefined);
  const { get, getRow, links } = read(page);
  const [median, worst] = [String(counts[2]), String(counts[4])];
  t.deepEqual(getRow("requests").slice(1, 6), [
    "at most 1,000",
    median,
    worst,
    worst,
    `${1_000 - counts[4]!} to spare`,
  ]);
  t.is(getRow("linearizable").at(-1), "✔ met on 5 of 5");
  t.is(getRow("workload.rate")[1], "10, 20, 30, 40, 50");
  t.like(parse(get("#shown pre")), { workload: { rate: 50 }, seed: 1 });
  t.is(links[0], "./a page.run.html");
  t.true(existsSync(join(page, "..", links[0]!)));
});

test("the page of a failure has the shrunk file, and the error stays a scenario file [check]", (t) => {
  const page = join(createFolder(t), "page.html");
  const run = (options: object) => () =>
    everyScenarioHolds(pauses({ maxOutage: "500ms" }), options);
  const [plain, error] = [{}, { page, title: "<b>Fast</b>" }].map((options) =>
    t.throws(run(options), { instanceOf: CheckFailure }),
  );
  t.is(error!.message, `${plain!.message}\n# Report: ${page}`);
  const { get, getRow } = read(page);
  t.is(get("h1"), "<b>Fast</b>");
  t.regex(get(".result.broken"), /The property failed/);
  t.regex(getRow("write outage")[5]!, /^missed by [\d.]+ ms$/);
  t.true(plain!.message.includes(get("#shown pre")));
  t.is(simulate(buildScenario(parse(get("#shown pre")))).verdict, "broken");
});

test("the page of a failure with added reads describes that run, and says so [slow]", (t) => {
  const page = join(createFolder(t), "page.html");
  const draws = fc.integer({ min: 1, max: 5 }).map((keys) => ({
    systems: "dynamodb:eventual",
    workload: { keys, rate: 100 },
    duration: "2s",
    expect: { holds: ["no-stale-reads"] },
  }));
  t.throws(() => everyScenarioHolds(draws, { runs: 3, page }), {
    message: /repeated with readBack/,
  });
  const { get, getRow } = read(page);
  t.deepEqual([getRow("workload.keys")[1], getRow("workload.readBack.after")[1]], ["1G", "0ms"]);
  t.regex(get("main"), /failed when it was repeated with readBack and new keys/);
});

test("the page of a shrunk failure describes the shrunk run, with each fault whole [slow]", (t) => {
  const page = join(createFolder(t), "page.html");
  const time = fc.integer({ min: 600, max: 2_000 }).map((count) => `${count}ms`);
  const pause = fc.record({ at: time, pause: fc.constant("leader"), for: time });
  const draws = fc
    .array(pause, { minLength: 2, maxLength: 3 })
    .map((faults) => ({ ...base, faults, expect: { maxOutage: "500ms" } }));
  t.throws(() => everyScenarioHolds(draws, { page }), { message: /path: "0:/ });
  const { get, getRow, rows } = read(page);
  const file = parse(get("#shown pre"));
  const faults = rows
    .filter(([path]) => path!.startsWith("faults"))
    .map(([, text]) => parse(text!));
  t.deepEqual(faults, file.faults);
  const { cases } = simulate(buildScenario(file));
  const toPlain = (text: string) => text.replaceAll("\u00a0", " ");
  const { limit } = cases[0]!.properties.find(({ verdict }) => verdict === "broken")!;
  t.is(getRow("write outage")[4], toPlain(limit!.measured!));
  for (const { from, until } of cases[0]!.faults)
    t.regex(
      get("main"),
      new RegExp(toPlain(`from ${lengthText(from)} to ${lengthText(until)}`), "i"),
    );
});

test("the page names a lag that no limit covers, and marks the worst loss instead of the median [check]", (t) => {
  const page = join(createFolder(t), "page.html");
  const create = (partition: (string | string[])[], length: string) => ({
    systems: "postgres:local",
    workload: { rate: 5, writes: 1 },
    faults: [{ at: "2s", partition, for: length }],
    expect: { metrics: { lost: { max: 0 } } },
  });
  const lagging = fc.constant(create(["leader", ["follower-1", "follower-2"]], "30s"));
  everyScenarioHolds(lagging, { runs: 2, page });
  t.regex(read(page).get("main"), /▲ Every replica fell behind on 2 of 2 draws/);
  const lengths = ["5s", "6s", "56s"];
  const draws = fc.constant(0).map(() => create(["a", ["b", "c"]], lengths.shift() ?? "56s"));
  t.throws(() => everyScenarioHolds(draws, { runs: 3, page }));
  t.regex(read(page).rows.flat().join("|"), /\|none seen✖ worst: \d+/);
});

test("the page of a ratio charts its metric, and lists the values drawn inside a case", (t) => {
  const page = join(createFolder(t), "page.html");
  const expect = { metrics: { writeLatencyP50: { relativeTo: "one", max: 0.1 } } };
  const cases = [{ name: "one" }, { name: "two", workload: { keys: 7 }, expect }];
  t.throws(() => everyScenarioHolds(fc.constant({ ...base, cases }), { runs: 1, page }));
  t.is(read(page).getRow("cases.1")[1], "{ name: two, workload: { keys: 7 } }");
  t.regex(readFileSync(page, "utf8"), /"metrics":\[\{"name":"writeLatencyP50"/);
});

test("a limit that a longer run decided counts as met [check]", (t) => {
  const page = join(createFolder(t), "page.html");
  everyScenarioHolds(
    pauses(
      { maxOutage: "5s" },
      { faults: [{ at: "1s", crash: "leader", for: "100ms" }], duration: "1500ms" },
    ),
    { runs: 2, page },
  );
  const { get, getRow } = read(page);
  t.is(getRow("write outage").at(-1), "✔ met on 2 of 2");
  t.notRegex(get(".result"), /unknown/i);
  t.is(simulate(buildScenario(parse(get("#shown pre")))).verdict, "holds");
});

test("a property without a verdict has a page that says why", (t) => {
  const page = join(createFolder(t), "page.html");
  const reads = pauses({ maxOutage: "5s" }, { workload: { writes: 0 }, duration: "2s" });
  const inputs = [
    [reads, {}, /nothing to examine/],
    [pauses({ maxOutge: "5s" }), {}, /maxOutge/],
    [pauses({}), { maxEvents: 100 }, /budget/],
    [pauses({}).map(() => assertFails()), {}, /thrown/],
  ] as const;
  for (const [scenarios, options, message] of inputs) {
    t.throws(() => everyScenarioHolds(scenarios as never, { runs: 1, page, ...options }), {
      message: /# Report: /,
    });
    t.regex(read(page).get(".result"), /has no verdict/);
    t.regex(read(page).get(".result"), message);
  }
});

function assertFails(): never {
  throw new Error("thrown");
}

test("everySeedHolds reports its seeds and varied values, and returns the same results [check]", (t) => {
  const page = join(createFolder(t), "page.html");
  const faults = [{ at: "1s", crash: "leader" }];
  const build = (maxOutage: string) =>
    buildScenario({
      ...base,
      faults,
      vary: { leaderLease: ["2s", "3s"] },
      expect: { maxOutage },
    } as never);
  t.deepEqual(
    everySeedHolds(build("4s"), { seeds: 2, page }),
    everySeedHolds(build("4s"), { seeds: 2 }),
  );
  t.is(read(page).getRow("write outage").at(-1), "✔ met on 4 of 4");
  t.regex(read(page).get("#shown code"), /leaderLease":"3s"/);
  t.throws(() => everySeedHolds(build("2500ms"), { seeds: 2, page, shrinkBudget: 0 }));
  t.regex(read(page).get(".result"), /failed after 2 passing runs.*The failing run \(seed 1\)/);
});

test("a page replaces no other file, and its errors come before the search", (t) => {
  const folder = createFolder(t);
  const page = join(folder, "notes.html");
  writeFileSync(page, "mine");
  const never = fc.constant(0).map(assertFails);
  for (const [options, message] of [
    [{ page }, /^invalid page: cannot write .*: Quorate did not write that file$/],
    [{ page: folder }, /^invalid page: cannot write .*EISDIR/],
    [{ page: true }, /^invalid page true: expected a path/],
    [{ pages: "a" }, /did you mean page\?/],
  ] as const)
    t.throws(() => everyScenarioHolds(never, options as never), { message });
  t.deepEqual([readdirSync(folder), readFileSync(page, "utf8")], [["notes.html"], "mine"]);
});

const root = new URL("../../", import.meta.url);

/** Runs a test file in its own process. Each limit becomes a property, and "exit" ends one midway. */
async function runFile(folder: string, name: string, limits: readonly string[]) {
  const source = `import * as fc from "${import.meta.resolve("fast-check")}";
import { everyScenarioHolds } from "${new URL("api/index.ts", root)}";
for (const maxOutage of ${JSON.stringify(limits)}) {
  const faults = [{ at: "1s", pause: "leader", for: "500ms" }];
  const scenarios = fc.constant({ ...${JSON.stringify(base)}, faults, expect: { maxOutage } });
  const options = { runs: 2, title: maxOutage, page: maxOutage === "9s" ? false : undefined };
  try {
    everyScenarioHolds(scenarios.map((it) => (maxOutage === "exit" ? process.exit() : it)), options);
  } catch {}
}`;
  writeFileSync(join(folder, name), source);
  const env = { ...process.env, QUORATE_REPORT_DIR: "reports" };
  const args = [...cacheArguments, name];
  await promisify(execFile)(process.execPath, args, { cwd: folder, env });
}

test("the index lists the latest run of each test file, also from parallel processes [check]", async (t) => {
  const folder = createFolder(t);
  const readIndex = () => read(join(folder, "reports/index.html"));
  const listRows = () => readIndex().rows.map((row) => row.slice(0, 2).join(": ").trim());
  await Promise.all([
    runFile(folder, "a.test.mjs", ["2s", "9s", "100ms", "3s"]),
    runFile(folder, "b.test.mjs", ["4s", "exit"]),
  ]);
  const others = ["b.test.mjs", "4s: ✔ held on all 2 draws", "exit: ? did not finish"];
  t.deepEqual(listRows(), [
    "a.test.mjs",
    "2s: ✔ held on all 2 draws",
    "100ms: ✖ failed on its first draw",
    "3s: ✔ held on all 2 draws",
    ...others,
  ]);
  t.regex(readIndex().getRow("2s").at(-1)!, /^1\.\d+ s to spare$/);
  t.true(readIndex().links.every((link) => existsSync(join(folder, "reports", link))));
  await runFile(folder, "a.test.mjs", ["5s"]);
  t.deepEqual(listRows(), [...others, "a.test.mjs", "5s: ✔ held on all 2 draws"]);
  t.regex(readIndex().get(".result"), /3 properties: 1 without a verdict, 2 held/);
});

for (const [runner, library, command, filter] of [
  ["node:test", "node:test", ["--test"], "--test-name-pattern"],
  [
    "AVA",
    import.meta.resolve("ava"),
    [fileURLToPath(new URL("node_modules/.bin/ava", root))],
    "--match",
  ],
] as const) {
  test(`with a name filter of ${runner}, the index keeps the properties that did not run [slow]`, async (t) => {
    const folder = createFolder(t);
    writeFileSync(join(folder, "package.json"), "{}");
    async function runTests(limits: Record<string, number>, ...flags: string[]) {
      const tests = Object.entries(limits).map(
        ([name, max]) => `test("${name}", (t) => {
  try { everyScenarioHolds(create(${max}), { runs: 1, shrinkBudget: 0 }); } catch {}
  t.pass?.();
});`,
      );
      const source = `import test from "${library}";
import * as fc from "${import.meta.resolve("fast-check")}";
import { everyScenarioHolds } from "${new URL("dist/api/index.js", root)}";
const create = (max) => fc.constant({ ...${JSON.stringify(base)}, duration: "1s", expect: { metrics: { requests: { max } } } });
${tests.join("\n")}`;
      writeFileSync(join(folder, "a.test.mjs"), source);
      const env = { ...process.env, QUORATE_REPORT_DIR: "reports" };
      await promisify(execFile)(process.execPath, [...command, ...flags, "a.test.mjs"], {
        cwd: folder,
        env,
      });
      const { rows } = read(join(folder, "reports/index.html"));
      return rows.slice(1).map(([, result]) => /held|failed/.exec(result!)![0]);
    }
    t.deepEqual(await runTests({ one: 1, two: 1, old: 1 }), ["failed", "failed", "failed"]);
    const fixed = { added: 99, one: 1, two: 99 };
    t.deepEqual(await runTests(fixed, filter, "two"), ["failed", "held", "failed"]);
    t.deepEqual(await runTests(fixed, filter, "added"), ["failed", "held", "failed", "held"]);
    t.deepEqual(await runTests({ one: 1 }), ["failed"]);
    t.deepEqual(await runTests({ one: 99 }, filter, "one"), ["held"], "no deleted test returns");
  });
}

test.serial(
  "a property's page and the index open with their answers [needs chromium]",
  async (t) => {
    const folder = createFolder(t);
    process.env.QUORATE_REPORT_DIR = folder;
    try {
      const expect = {
        maxOutage: "2s",
        holds: "linearizable",
        metrics: { requestsServed: { min: "90%" } },
      };
      everyScenarioHolds(pauses(expect), { runs: 8 });
      t.throws(() => everyScenarioHolds(pauses({ maxOutage: "800ms" })));
    } finally {
      delete process.env.QUORATE_REPORT_DIR;
    }
    const browser = await openBrowser(t);
    const names = readdirSync(folder).filter((name) => /(-\d|index)\.html$/.test(name));
    t.is(names.length, 3);
    for (const name of names) {
      const viewport = { width: 1280, height: 900 };
      const { page, errors } = await openPage(
        t,
        browser,
        readFileSync(join(folder, name), "utf8"),
        { viewport },
      );
      const summary = (await page.locator("#summary").boundingBox())!;
      t.true(summary.y + summary.height < viewport.height);
      if (name !== "index.html") {
        t.true((await page.locator(".spread .limit").count()) > 0);
        t.is(await page.locator("#study .limits line").count(), 1);
        t.regex((await page.locator("#study-run option").first().textContent())!, /^draw \d+: /);
      }
      const sheets = (await page.pdf({ format: "A4" }))
        .toString("latin1")
        .match(/\/Type \/Page\b/g)!;
      t.true(sheets.length <= 4);
      await checkBothLayouts(t, page);
      t.deepEqual(errors, []);
    }
  },
);
