/** Everything that the "transactions" and "versions" pictures draw must be true of the history. */

import test, { type ExecutionContext } from "ava";
import type {
  TransactionExample,
  VersionExample,
} from "../../../properties/results/example-data.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import resurrectedKey from "../../../scenarios/catalog/consistency/dynamo-resurrected-key.ts";
import shoppingCart from "../../../scenarios/catalog/consistency/dynamo-shopping-cart.ts";
import sameInstant from "../../../scenarios/catalog/consistency/two-writes-at-one-instant.ts";
import truncation from "../../../scenarios/catalog/consistency/vector-clock-truncation.ts";
import gapLocks from "../../../scenarios/catalog/generated/inserts-that-deadlock.generated.ts";
import clockSkew from "../../../scenarios/catalog/generated/lightweight-transactions.generated.ts";
import lockTimeout from "../../../scenarios/catalog/generated/mysql-lock-wait-timeout.generated.ts";
import writeSkew from "../../../scenarios/catalog/generated/write-skew.generated.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../../browser.test-helper.ts";
import { renderReport } from "../../page.ts";
import { renderTransactionExample } from "./transactions-lead.ts";
import { renderVersionExample } from "./versions-lead.ts";

function record({ answer: _, ...scenario }: Scenario, seed: number, cases = 2) {
  const options = { seed, mode: "fast", record: true } as const;
  return runScenario({ ...scenario, cases: scenario.cases.slice(0, cases) }, options).recording;
}

function verifyTransactions(
  t: ExecutionContext,
  { operations }: CaseRecording,
  example: TransactionExample,
) {
  const recorded = example.transactions.map((drawn) => {
    const operation = operations.find(({ request }) => request === drawn.request)!;
    t.like(operation, { process: drawn.client, outcome: drawn.outcome, completed: drawn.ended });
    for (const { sent, answered = sent } of drawn.statements)
      t.true(operation.invoked <= sent && sent <= answered && answered <= operation.completed!);
    if (operation.outcome === "ok") {
      t.deepEqual(
        drawn.statements
          .filter(({ error }) => !error)
          .map(({ kind, key, value }) => [kind, key, value]),
        (operation.parts ?? [operation]).map((part) => [
          part.kind,
          part.key,
          part.kind === "get" ? part.result : part.argument,
        ]),
      );
    }
    return operation;
  });
  for (const { kind, from, to } of example.dependencies) {
    const [source, target] = [from, to].map(
      ([one, index]) => example.transactions[one]!.statements[index]!,
    );
    if (example.pattern !== "gap deadlock") t.is(source!.key, target!.key);
    if (kind === "waits") t.true(target!.answered! < source!.answered!);
    const [before, after] = [from, to].map(
      ([one, index]) => recorded[one]!.parts?.[index]?.version,
    );
    const [read, written] = [source!.version ?? before, target!.version ?? after];
    // The writes of an aborted transaction have no version.
    if (recorded[to[0]]!.outcome !== "ok") t.false(example.isAnomaly && kind !== "waits");
    else if (kind === "wr") t.is(read, written);
    else if (kind !== "waits" && read !== undefined && written !== undefined)
      t.true(read < written);
  }
}

function verifyVersions(
  t: ExecutionContext,
  { operations }: CaseRecording,
  example: VersionExample,
) {
  const find = (id: number) => operations.find(({ request }) => request === id)!;
  for (const { request, client, sent, value, base } of example.writes) {
    t.like(find(request), { key: example.key, process: client, invoked: sent, argument: value });
    const seen = operations.findLast(
      (each) =>
        each.process === client &&
        each.key === example.key &&
        each.outcome === "ok" &&
        each.completed! <= sent,
    );
    t.deepEqual(base, seen && (seen.siblings ?? [seen.result ?? []].flat()));
  }
  for (const { request, values } of example.reads) {
    const { siblings, result, invoked } = find(request);
    t.deepEqual(values, siblings ?? [result ?? []].flat());
    t.true(example.writes.every(({ ended }) => ended! <= invoked));
  }
}

for (const [scenario, expected] of [
  [writeSkew, ["write skew true", "write skew false"]],
  [gapLocks, ["gap deadlock false", "no conflict false"]],
  [lockTimeout, ["lock wait timeout true", "lock wait timeout false"]],
] as const) {
  test(`${scenario.name}: the drawn transactions match the history [slow]`, (t) => {
    for (const seed of [2, 3, 4]) {
      for (const [index, recording] of record(scenario, seed).cases.entries()) {
        const { transactions } = recording.examples!;
        const found = transactions.map(({ pattern, isAnomaly }) => `${pattern} ${isAnomaly}`);
        t.true(found.includes(expected[index]!), `seed ${seed}: ${found}`);
        for (const example of transactions) verifyTransactions(t, recording, example);
      }
    }
  });
}

for (const [scenario, expected] of [
  [shoppingCart, ["item-returned", "item-lost"]],
  [resurrectedKey, ["key-returned", "one-kept"]],
  [truncation, ["false-conflict", "sequential"]],
  [clockSkew, ["later-write-lost"]],
] as const) {
  test(`${scenario.name}: the drawn versions match the history [slow]`, (t) => {
    for (const seed of [2, 3]) {
      const { cases } = record(scenario, seed, expected.length);
      t.deepEqual(
        cases.map(({ examples }) => examples?.versions?.result),
        [...expected],
      );
      for (const recording of cases) verifyVersions(t, recording, recording.examples!.versions!);
    }
  });
}

test("a report shows the row that mixes the columns of two writes", (t) => {
  const page = renderReport(record(sameInstant, 2));
  t.regex(
    page,
    /returns<\/p>.*?>2<\/span><span class="chip">customer = Zoe<.*?No client wrote this row/,
  );
  t.regex(page, /B was rejected|A was rejected/);
});

test("a report shows the removed cart item on both sides of the network partition", (t) => {
  const page = renderReport(record(shoppingCart, 2, 1));
  t.regex(page, /network partition<\/span>.*removes “pen”.*2 siblings.*“pen” came back/);
  t.regex(page, /vector clock <span/);
});

const attack = "<img/src=x>";

test("rows follow the order of the responses, and keys and values stay text", (t) => {
  const transaction = (request: number) => ({
    ...({ request, client: attack, form: "interactive", outcome: "ok", error: undefined } as const),
    ended: 9_000 + request,
    statements: [
      { kind: "get", key: attack, value: `old${request}`, sent: 0, answered: 2_000 - request },
      { kind: "put", key: attack, value: `new${request}`, sent: 3_000, answered: 4_000 + request },
    ] as const,
  });
  const { markup } = renderTransactionExample({
    pattern: "dependency cycle",
    isAnomaly: true,
    transactions: [0, 1, 2].map(transaction),
    dependencies: [0, 1, 2].map((from) => ({
      kind: "rw",
      from: [from, 0],
      to: [(from + 1) % 3, 1],
    })),
  });
  t.false(markup.includes("<img"));
  t.is(markup.match(/(old|new)\d/g)!.join(), "old2,old1,old0,new0,new1,new2");
  t.regex(markup, /T3 read &lt;img\/src=x&gt; before T1 overwrote it/);
});

test("a large set is summarized by the items that the two writes changed", (t) => {
  const common = Array.from({ length: 300 }, (_, index) => `item${index}`).join(" ");
  const write = (request: number, item: string) =>
    ({
      ...{ request, client: attack, kind: "put", value: `${common} ${item}`, base: [common] },
      ...{ sent: 0, ended: 1, outcome: "ok", error: undefined },
    }) as VersionExample["writes"][0];
  const { markup } = renderVersionExample({
    ...{ key: attack, isAnomaly: true, isSet: true, otherWrites: 0, item: attack },
    result: "item-lost",
    loser: 0,
    writes: [write(0, attack), write(1, "mug")],
    reads: [{ request: 2, sent: 2, isFinal: true, values: [`${common} mug`] }],
  });
  t.notRegex(markup, /<img|item7/);
  t.regex(markup, /mug<\/span><span>\+ 300 other items<\/span><del class="chip">&lt;img/);
});

test("both pictures fit the first screen and a phone [needs chromium]", async (t) => {
  t.timeout(120_000);
  const browser = await openBrowser(t);
  for (const scenario of [lockTimeout, shoppingCart]) {
    const { page } = await openPage(t, browser, renderReport(record(scenario, 2)));
    t.is(await page.locator("#lead .conflict").count(), 2);
    t.true((await page.locator("#lead .lead").first().boundingBox())!.height <= 580);
    await page.setViewportSize({ width: 390, height: 800 });
    t.is(await page.evaluate("document.documentElement.scrollWidth"), 390);
    t.deepEqual(await findAccessibilityViolations(page), []);
    await page.close();
  }
});
