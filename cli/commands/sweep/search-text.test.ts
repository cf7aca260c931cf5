import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { createEmptyLine, type SeedLine } from "../../formats/seed-line.ts";
import { getOpenText } from "../../test/file-fuzzer/page-oracle.test-helper.ts";
import { protocolTemplate } from "../new/protocol-template.ts";
import { createSearchAnswer, listFailedChecks, type SearchResults } from "./search-text.ts";
import { summarizeSweep } from "./summary.ts";
import { listCheckNotes, renderFailureRate } from "./terminal-output.ts";

/** Returns a function that runs a command beside a store that loses its data in a crash. */
function createProject(t: ExecutionContext) {
  const { directory } = consumer(t);
  const forgetful = protocolTemplate("store").replace("of disk.records", "of []");
  writeFileSync(join(directory, "store.mjs"), forgetful);
  const { type } = createTestCli(t).with({ directory });
  const readPage = () => getOpenText(readFileSync(join(directory, "out/sweep.html"), "utf8"));
  return { readPage, type: (line: string) => type(...line.split(" ")) };
}

const searchFlags = "--jobs 1 --out out";
const count = (text: string, part: string) => text.replaceAll(/\s+/g, " ").split(part).length - 1;

test("a search that stops at a failure states it once, with one replay and no rate [slow]", async (t) => {
  const { type, readPage } = createProject(t);
  const { out, err } = await type(
    `fuzz dynamodb --bug ack-before-quorum --seeds 40 ${searchFlags}`,
  );
  t.is(err, "");
  t.regex(
    out,
    /^fuzz:dynamodb, seeds 1 to 40, bug=ack-before-quorum\n\n✖ Seed 1: "commits reach a quorum" fails:\n/,
  );
  t.regex(out, /\n\nShrunk to .*\n {2}searched {2}1 run with .*; stopped at the first failure\n/s);
  t.regex(
    out,
    /\npage +out\/sweep\.html\nreplay: npx quorate replay out\/\S+\nverdict: broken — a check failed in the only run\.\n$/,
  );
  t.is(count(out, "replay:"), 1);
  const page = readPage();
  t.regex(page, /Simulated: 1 run of fuzz:dynamodb\. ✖ Seed 1: "commits reach a quorum" fails: /);
  for (const text of [out, page]) {
    t.is(count(text, "committed position"), 1);
    t.is(count(text, "never checked: linearizable"), 1);
    t.notRegex(text, /95 ?%|too few|votes-are-valid/);
  }
});

test("a search that passes opens with that, and lists its checks only with --verbose [slow]", async (t) => {
  const { type, readPage } = createProject(t);
  const line = `fuzz dynamo --seeds 4 ${searchFlags}`;
  const { out } = await type(line);
  t.regex(
    out,
    /^fuzz:dynamo, seeds 1 to 4\n\n● No check failed in any of 4 runs\.\n\n {2}searched/,
  );
  t.regex(readPage(), /fuzz:dynamo\. ● No check failed in any of 4 runs\./);
  for (const text of [out, readPage()]) {
    t.is(count(text, "fewer than 75"), 1);
    t.is(count(text, "messages-conserved"), 0);
  }
  t.is(count((await type(`${line} --verbose`)).out, "messages-conserved"), 1);
});

for (const command of ["fuzz --keep-going ./", "sweep fuzz:./", "run fuzz:./"])
  test(`${command}store.mjs opens with its failures, and states the rate once [slow]`, async (t) => {
    const { type } = createProject(t);
    const { out } = await type(`${command}store.mjs --seeds 6 ${searchFlags}`);
    t.regex(out, /^fuzz:\.\/store\.mjs, seeds 1 to 6\n(.*\?\n)?\n✖ Seed \d/);
    t.is(count(out, "of all seeds fail"), 1);
    t.true(count(out, "replay:") <= count(out, "✖ Seed"));
    t.regex(
      out,
      command.startsWith("run") ? /\nverdict: .*\nreplay: npx quorate run / : /\nreplay: .*\nwith/,
    );
    t.notRegex(out, /first failure|found on seed|messages-conserved/);
  });

test("the page and a merge of stored results know that the search stopped [slow]", async (t) => {
  const { type, readPage } = createProject(t);
  await type(`sweep all-well goes-wrong --seeds 9 --stop-on-failure --no-shrink ${searchFlags}`);
  await type("stored out");
  const { out } = await type("merge out/results.jsonl");
  t.regex(out, /^✖ Seed 1 of goes-wrong: always-broken fails:\n.*stopped at the first\s+failure/s);
  for (const text of [out, readPage()]) t.notRegex(text, /95 ?%|too few/);
});

function createResults(...runs: readonly Partial<SeedLine>[]): SearchResults {
  const scenario = "fuzz:store";
  const plan = { scenarios: [scenario], seeds: { first: 1, last: 9 }, manner: { changes: {} } };
  const lines = runs.map((run, at) => ({ ...createEmptyLine({ scenario, seed: at + 1 }), ...run }));
  return { plan, lines, summary: summarizeSweep(plan, lines) };
}

const listChecks = (names: string, caseName = "store") =>
  [...names].map((property) => ({ case: caseName, property, reason: `why ${property}`, at: 0 }));

test("consequences and the unknown checks of one run are one failure, except with --verbose", (t) => {
  const results = createResults(
    { verdict: "broken", broken: listChecks("ab") },
    { verdict: "broken", broken: listChecks("c", "other") },
    { verdict: "unknown", unknown: listChecks("defgh") },
  );
  t.deepEqual(
    listFailedChecks(results).map(({ heading, texts }) => [heading, ...texts]),
    [
      ["Seed 1: a fails:", "why a", "Probable consequences: b."],
      ['Seed 2, case "other": c fails:', "why c"],
      ["Seed 3: d is unknown:", "why d", "Also unknown: e, f, g and 1 more."],
    ],
  );
  t.is(listFailedChecks(results, true).length, 8);
});

test("the answer of a search has its outcome, and is no pass if the verdict is unknown", (t) => {
  const results = createResults({ verdict: "holds" });
  const outcome = { tone: "bad", label: "Writes lost" } as const;
  const answer = (verdict: "holds" | "unknown", sentence: string) =>
    createSearchAnswer(
      { ...results, summary: { ...results.summary, verdict, sentence, outcome } },
      "Expectations met.",
    ).answer;
  t.is(answer("holds", "no check failed."), "✖ Writes lost. Expectations met. No check failed.");
  t.is(
    answer("unknown", "a run is missing."),
    "? A run is missing. Writes lost. Expectations met.",
  );
});

test("a search names every check that it never checked, and keeps its caveats", (t) => {
  const listNotes = (reasons: readonly string[]) => {
    const evidence = {
      ...{ faults: 3, requestsServed: 2, writesAttempted: 2, writesAcknowledged: 2 },
      ...{ writesReadBack: 2, checks: ["ran"] },
      skipped: reasons.map((reason, index) => ({ name: `c${index}`, reason })),
      caveats: [{ name: "ran", reason: "none seen, but not guaranteed" }],
    };
    return listCheckNotes(createResults({ verdict: "holds", evidence }), true).map(([, it]) => it);
  };
  t.deepEqual(listNotes(["no reads", "no reads"]), [
    "1 run with 3 faults and 2 acknowledged writes",
    "never checked: c0, c1. No reads.",
    "ran: none seen, but not guaranteed",
  ]);
  t.is(listNotes([..."abcd"])[1], "never checked: c0, c1, c2, c3 (see --verbose).");
});

test("runs with an unknown result give no bound on the failure rate", (t) => {
  const render = (run: Partial<SeedLine>) =>
    renderFailureRate(createResults(...Array(9).fill(run)));
  t.regex(render({ verdict: "holds" }), /fewer than 33/);
  t.is(render({ verdict: "unknown", unknown: listChecks("a") }), "");
});
