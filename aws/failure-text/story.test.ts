import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import {
  findAccessibilityViolations,
  openBrowser,
  openPage,
} from "../../reports/browser.test-helper.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { formatField } from "../calls/value-text.ts";
import { findFirstDifference } from "./first-difference.ts";
import { formatStory } from "./format-story.ts";
import { formatTestReplay, type TestProcess } from "./replay-command.ts";
import { type ProgramFailure, writeFailurePage } from "./write-failure-page.ts";

const put = (call: number, id: string, more: Partial<CallRecord> = {}): CallRecord => ({
  process: "worker",
  call,
  operation: "PutItem",
  input: { TableName: "orders", Item: { id: { S: id } } },
  sentAt: call,
  response: { status: 200, body: {} },
  notes: [],
  ...more,
});

const add = {
  operation: "UpdateItem",
  source: "src/pay.js:12",
  input: {
    TableName: "orders",
    Key: { id: { S: "a" } },
    UpdateExpression: "ADD #n :one",
    ExpressionAttributeNames: { "#n": "n" },
    ExpressionAttributeValues: { ":one": { N: "1" } },
  },
};
const lost = {
  response: { status: 500, body: {}, isUnanswered: true },
  notes: ["applied, but the response was lost"],
} as const;
const rejected = { status: 400, body: { __type: "a#ValidationException", message: "No" } };

test("a story shows each call as it was sent, with its response, attempt, source and notes", (t) => {
  const request =
    '      Key: {id: "a"}, UpdateExpression: "ADD #n :one", ExpressionAttributeNames: {#n: "n"}, ExpressionAttributeValues: {:one: 1}';
  const calls = [
    put(1, "a", { ...add, ...lost }),
    put(2, "a", { ...add, attempt: 2, response: rejected }),
  ];
  t.deepEqual(formatStory(calls), [
    "The program made 2 calls:",
    "  worker #1  UpdateItem orders  (at 0.001 s, src/pay.js:12)",
    request,
    "      -> no response",
    "      !! applied, but the response was lost",
    "  worker #2  UpdateItem orders  (at 0.002 s, attempt 2, src/pay.js:12)",
    request,
    '      -> ValidationException, message: "No"',
  ]);
});

test("attribute values are unwrapped, also in an item whose attribute is named like a type", (t) => {
  const item = { M: { M: { a: { L: [{ NULL: true }, { NS: ["1", "2"] }, { B: "AA==" }] } } } };
  t.is(formatField("Item", item), '{M: {a: [null, set [1, 2], binary "AA=="]}}');
  t.is(formatField("Responses", { orders: [{ S: { BOOL: false } }] }), "{orders: [{S: false}]}");
  t.is(formatField("Item", { n: { N: 5 } }), "{n: {N: 5}}");
});

test("a long story keeps the fault, its retry, the missed write and the end", (t) => {
  const calls = Array.from({ length: 5_000 }, (_, index) => put(index + 1, `o-${index}`));
  calls[9] = put(10, "a");
  calls[99] = put(100, "a", { ...add, ...lost });
  for (let call = 2_000; call < 2_100; call += 1)
    calls[call - 1] = put(call, "b", { notes: ["stale read"], missedWrite: "worker #500" });
  const story = formatStory(calls).join("\n");
  const shown = [...story.matchAll(/^ {2}worker #(\d+)/gm)].map(([, call]) => Number(call));
  t.is(shown.length, 12);
  for (const call of [10, 100, 101, 500, 2_099, 5_000]) t.true(shown.includes(call), `${call}`);
  const omitted = [...story.matchAll(/(\d+) calls? omitted/g)].map(([, count]) => Number(count));
  t.is(
    omitted.reduce((sum, count) => sum + count, 0),
    5_000 - 12,
  );
});

test("the first difference names the call and the field", (t) => {
  const calls = [put(1, "a"), put(2, "b")];
  t.is(findFirstDifference(calls, structuredClone(calls)), undefined);
  const describe = (second: readonly CallRecord[]) =>
    findFirstDifference(calls, [calls[0]!, ...second])?.[0]?.split("worker #2: ")[1];
  t.is(describe([put(2, "c")]), "the request is different in Item.");
  t.is(describe([put(2, "b", { response: rejected })]), "the response is different.");
  t.is(describe([]), "only one run made it.");
});

test("the replay line is a command for the runner that is in use", (t) => {
  const file = join(process.cwd(), "my app.test.js");
  const execArgv = ["--import", "tsx", "--test-timeout", "5", "--experimental-test-coverage"];
  const format = (more: Partial<TestProcess>) =>
    formatTestReplay(3, {
      env: {},
      argv: ["/bin/node", file],
      execArgv,
      isWorker: false,
      testFile: file,
      ...more,
    });
  t.is(format({}), "QUORATE_SEED=3 node --import tsx 'my app.test.js'");
  t.is(
    format({ env: { JEST_WORKER_ID: "1", npm_lifecycle_event: "npx" } }),
    "QUORATE_SEED=3 npx jest 'my app.test.js'",
  );
  t.is(format({ env: { VITEST: "true" } }), "QUORATE_SEED=3 npx vitest run 'my app.test.js'");
  t.is(
    format({ env: { npm_lifecycle_event: "unit" }, isWorker: true }),
    "QUORATE_SEED=3 npm run unit",
  );
});

const unsafe = "<script>alert(1)</script>\u001b[2J\u009b\u202e\n";
const failure: ProgramFailure = {
  seed: 3,
  message: unsafe,
  faults: [unsafe],
  replay: unsafe,
  output: unsafe,
  calls: [
    put(1, "a", { ...add, ...lost }),
    put(2, unsafe, { process: unsafe, operation: unsafe, source: unsafe, notes: [unsafe] }),
    put(3, "x".repeat(400_000), { response: rejected }),
  ],
};

function createFolder(t: ExecutionContext): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-story-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  return folder;
}

test("user text stays text in the story and on the page, and the page links nothing", (t) => {
  for (const line of formatStory(failure.calls)) t.regex(line, /^[ -~…]{1,1010}$/);
  const html = readFileSync(writeFailurePage(failure, undefined, createFolder(t)), "utf8");
  t.notRegex(html, /<script|href=/);
  t.false(html.includes("\u001b"));
});

test("different failures get different pages, and a page stays small", (t) => {
  const folder = createFolder(t);
  const calls = Array.from({ length: 5_000 }, (_, index) => put(index + 1, "x".repeat(1_000)));
  const write = (message: string) =>
    writeFailurePage({ ...failure, message, calls }, undefined, folder);
  t.not(write("one"), write("two"));
  t.is(write("one"), write("one"));
  t.true(readFileSync(write("one")).length < 200_000);
});

test("the page fits a phone and is accessible in both themes [needs chromium]", async (t) => {
  const html = readFileSync(writeFailurePage(failure, "page.html", createFolder(t)), "utf8");
  const browser = await openBrowser(t);
  for (const colorScheme of ["light", "dark"] as const) {
    const viewport = { width: 390, height: 800 };
    const { page, errors, requests } = await openPage(t, browser, html, { colorScheme, viewport });
    t.is(await page.evaluate("document.documentElement.scrollWidth"), 390);
    t.deepEqual([...errors, ...requests, ...(await findAccessibilityViolations(page))], []);
  }
});
