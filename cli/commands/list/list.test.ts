import test from "ava";
import { scenarioNames } from "../../../scenarios/test/baselines/scenario-names.test-helper.ts";
import { createTestCli } from "../../commands.test-helper.ts";

test("every scenario is listed with its question, on one line if it fits", async (t) => {
  const { code, out, err } = await createTestCli(t).type("list");
  t.is(code, 0);
  t.is(err, "");
  const lines = out.split("\n");
  t.is(lines[0], "all-well        What does quorate do when a run is like all-well?");
  t.is(lines.length, 7 + 3);
  t.regex(out, /\n7 scenarios; .*`quorate run NAME` runs one\n$/);
});

test("a search prints one name and question per match", async (t) => {
  const { out } = await createTestCli(t).type("list", "like two");
  t.deepEqual(out.split("\n"), [
    "two-breaks  What does quorate do when a run is like two-breaks?",
    "two-cases   What does quorate do when a run is like two-cases?",
    // Its claim begins with "No two replicas".
    "goes-wrong  What does quorate do when a run is like goes-wrong?",
    "",
    "3 scenarios; `quorate list NAME` shows details, `quorate run NAME` runs one",
    "",
  ]);
});

test("a search also finds the name of a case, in any letter case", async (t) => {
  const { out } = await createTestCli(t).type("list", "Heartbeat");
  t.regex(out, /^two-cases {2}What .*\n\n1 scenario;/);
});

test("an exact name shows the scenario's cases and expected failures", async (t) => {
  const { out } = await createTestCli(t).type("list", "two-cases");
  t.is(
    out,
    [
      "two-cases",
      "  question          What does quorate do when a run is like two-cases?",
      "  cases             as is",
      "                    slow heartbeat",
      "  claims            F3",
      "  expected to fail  slow heartbeat: odd-seed",
      "  source            made up for tests",
      "",
      "`quorate run two-cases` runs it",
      "",
    ].join("\n"),
  );
});

test("a search with no matches is rejected", async (t) => {
  const { code, out, err } = await createTestCli(t).type("list", "redis", "cassandra");
  t.is(code, 254);
  t.is(out, "");
  t.regex(err, /^quorate: no scenario matches "redis cassandra": try a word such as .*\n$/);
});

test("--json lists the same scenarios", async (t) => {
  const { out } = await createTestCli(t).type("list", "--json");
  const listed = JSON.parse(out) as readonly { readonly name: string }[];
  t.deepEqual(
    listed.map(({ name }) => name),
    [
      "all-well",
      "cannot-tell",
      "crashes",
      "goes-wrong",
      "never-the-same",
      "two-breaks",
      "two-cases",
    ],
  );
  t.deepEqual(listed.at(-1), {
    name: "two-cases",
    topic: null,
    question: "What does quorate do when a run is like two-cases?",
    claims: ["F3"],
    comparable: true,
    figures: { F3: ["acknowledged"] },
    cases: ["dynamodb, as is", "dynamodb, slow heartbeat"],
    caseLabels: ["as is", "slow heartbeat"],
    isFile: false,
    counterRuns: [
      {
        case: "dynamodb, slow heartbeat",
        property: "odd-seed",
        because: "it is even half of the time",
      },
    ],
    source: "made up for tests",
  } as object as (typeof listed)[number]);
});

test("every scenario file in the catalog folder is found [slow]", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { out } = await createTestCli(t).with({ scenarios }).type("list", "--json");
  t.deepEqual(
    (JSON.parse(out) as readonly { readonly name: string }[]).map(({ name }) => name),
    scenarioNames,
  );
});
