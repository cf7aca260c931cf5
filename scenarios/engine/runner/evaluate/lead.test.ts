import test from "ava";
import { getCaseLabel } from "../../../../properties/results/lead.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import leaseLength from "../../../catalog/generated/outage-by-lease-length.generated.ts";
import { parseScenario } from "../../../scenario-file/scenario-file.ts";
import { dynamodb } from "../../../systems/dynamodb.ts";
import { scenarioFiles } from "../../../test/baselines/scenario-names.test-helper.ts";
import { runScenario } from "../../run.ts";
import { type Scenario, scenario } from "../../scenario.ts";
import { simulate } from "../../testing/simulate.ts";
import { listUnknownLeadNames, resolveLead, validateLead } from "./lead.ts";

const validate = (lead: unknown) => () => validateLead({ ...leaseLength, lead } as Scenario);

test("a wrong name in a lead is rejected with the nearest one", (t) => {
  for (const [lead, message] of [
    [{ picture: "animaton" }, 'unknown picture "animaton" in lead: the nearest is "animation"'],
    [{ pictur: "lag" }, 'unknown key "pictur" in lead: the nearest is "picture"'],
    [
      { cases: ["lease of 2 s", "lease of 10s"] },
      /^unknown case "lease of 10s" in lead: the nearest is "lease of 10? s"/,
    ],
    [{ cases: "lease of 2 s" }, /^invalid lead.cases/],
    [{ cases: [] }, /^invalid lead.cases/],
    [{ metrics: "lost" }, /^invalid lead.metrics/],
    ["lag", /^invalid lead: /],
  ] as const)
    t.throws(validate(lead), { instanceOf: RangeError, message });
  t.notThrows(validate({ picture: "lag", cases: ["dynamodb, lease of 2 s", "lease of 4 s"] }));
});

test("a run that lacks one of the lead's cases keeps the picture", (t) => {
  const lead = { picture: "lag", cases: ["b", "a"] } as const;
  const cases = ["a", "b"].map((name) => ({ name: `dynamodb, ${name}`, system: "dynamodb" }));
  t.deepEqual(resolveLead(lead, cases), { picture: "lag", cases: [1, 0] });
  t.deepEqual(resolveLead(lead, cases.slice(0, 1)), { picture: "lag" });
});

// scenarios/test/golden.test.ts checks the names of metrics, which are known only after a run.
test("the lead of every catalog scenario names an existing picture and existing cases", async (t) => {
  for (const [name, file] of scenarioFiles) {
    const module: { default?: Scenario } = await import(file.href);
    t.notThrows(() => module.default && validateLead(module.default), name);
  }
});

test("a case in code that has no name is labeled with the level that ran [slow]", (t) => {
  const createWorkload = (reads: "strong" | "eventual") =>
    openLoop({
      arrivals: poisson({ perSecond: 10 }),
      writes: 0.5,
      keys: uniformKeys({ keys: 5 }),
      reads,
    });
  const [strong, eventual] = [createWorkload("strong"), createWorkload("eventual")];
  const { topology } = leaseLength;
  const unnamed = { system: dynamodb(), expect: [] };
  const base = scenario({
    name: "a",
    topology,
    workload: strong,
    duration: ms(300),
    cases: [unnamed],
  });
  const getLabel = (changes: Partial<Scenario>, options = {}) => {
    const run = { seed: 1, mode: "fast", record: false, ...options } as const;
    const { result } = runScenario({ ...base, ...changes }, run).recording;
    return getCaseLabel(result, result.cases[0]!);
  };
  t.is(getLabel({}), "dynamodb:strong");
  t.is(getLabel({ workload: eventual }), "dynamodb");
  t.is(getLabel({}, { workload: eventual }), "dynamodb");
  const tenants = [{ name: "web", workload: eventual, zones: { a: 1 } }];
  t.is(getLabel({ tenants }), "dynamodb:strong or eventual");
  t.is(getLabel({ cases: [{ ...unnamed, name: "dynamodb" }] }), "dynamodb");
  t.is(getLabel({ lead: { labels: { dynamodb: "mine" } } }), "mine");
  t.is(getLabel({ generate: () => base }), "dynamodb");
});

test("a file's metric that needs a Region is reported in the file's own words [slow]", async (t) => {
  const file = await parseScenario(`systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 5/s, writes: 100% }
duration: 2s
metrics: [writesNotReplicated]`);
  t.regex(
    listUnknownLeadNames(simulate(file, { seed: 1 })).join(),
    /^"writesNotReplicated" in metrics .*: did you mean [\w-]+\.writesNotReplicated\?$/,
  );
});
