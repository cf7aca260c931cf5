import test from "ava";
import { formatCaseName } from "../../scenarios/engine/runner/prepare/prepare.ts";
import { scenarioFiles } from "../../scenarios/test/baselines/scenario-names.test-helper.ts";
import { selectCase } from "../commands/export/content.ts";
import { caseAliases } from "./case-aliases.ts";
import { toStandardCase, toStandardQuotedCase } from "./case-names.ts";

for (const [scenario, stored, standard] of [
  ["gray-failure-of-a-leader", "dynamodb, asking off", "dynamodb, without pre-vote"],
  ["fuzz:gray-failure-of-a-leader", "dynamodb, asking off", "dynamodb, without pre-vote"],
  ["a-burst-on-saved-capacity", "dynamodb, nothing is kept", "dynamodb, no burst capacity"],
  ["storage-node-failures", "dynamo", "dynamo, Dynamo (leaderless)"],
  ["billing", "dynamodb, 1x, in two bursts", "dynamodb, steady traffic moved into two bursts"],
  ["mine.yaml", "relational", "postgres"],
  ["mine.yaml", "relational, postgres:on", "postgres, on"],
  ["mine.yaml", "relational, mysql", "mysql"],
  ["leader-crash@relational:local", "relational, local", "postgres, local"],
  ["write-skew", "relational, MySQL, serializable", "mysql, MySQL, serializable"],
  ["mine.yaml", "dynamodb, asking off", "dynamodb, asking off"],
] as const)
  test(`the stored case "${stored}" of ${scenario} is "${standard}"`, (t) => {
    t.is(toStandardCase(scenario, stored), standard);
  });

test("a check that quotes another case gets that case's present name", (t) => {
  t.is(
    toStandardQuotedCase("billing", 'cost at most 2 times that of "1x"'),
    'cost at most 2 times that of "steady traffic"',
  );
});

test("every old name leads to a case of its scenario [check]", async (t) => {
  for (const [name, aliases] of Object.entries(caseAliases)) {
    const { cases } = (await import(scenarioFiles.get(name)!.href)).default;
    const own = cases.map(formatCaseName).map((each: string) => each.replace(/^.*?, /, ""));
    for (const standard of Object.values(aliases)) t.true(own.includes(standard), standard);
  }
});

test("--case accepts the name that an old run file has", (t) => {
  const cases = [{ name: "dynamodb, with pre-vote" }, { name: "dynamodb, without pre-vote" }];
  for (const name of ["asking off", "dynamodb, asking off"])
    t.is(selectCase(cases, name), cases[1]!);
});

test("--case accepts the old names of PostgreSQL and MySQL", (t) => {
  const cases = [{ name: "mysql, local" }, { name: "postgres, remote_apply" }];
  const lead = { labels: { "postgres, remote_apply": "postgres:remote_apply" } };
  t.is(selectCase(cases, "relational, mysql:local", lead), cases[0]!);
  for (const name of ["relational:remote_apply", "relational, remote_apply"])
    t.is(selectCase(cases, name, lead), cases[1]!);
});
