import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { createTestCli } from "../../commands.test-helper.ts";

function openFile(t: ExecutionContext, systems: string, keys: string) {
  const { type, directory } = createTestCli(t);
  const file = `systems: [${systems}]\nworkload: { rate: 10/s, ${keys} }\nduration: 1s`;
  writeFileSync(join(directory, "f.yaml"), file);
  return async (line: string) => {
    const { out, err } = await type(...`${line} --no-report --jobs 1`.split(" "));
    t.not(out, "", err);
    return out;
  };
}

for (const [systems, keys, labels] of [
  ["dynamodb, cassandra", "reads: strong", ["dynamodb:strong", "cassandra:strong"]],
  ["dynamodb, cassandra", "reads: eventual", ["dynamodb", "cassandra"]],
  ["dynamodb", "strongReads: 50%", ["dynamodb:strong or eventual"]],
  ["{ system: mongodb, label: mine }", "reads: strong", ["mongodb:strong (mine)"]],
  // These databases have only one way to read.
  ["dynamo, postgres", "reads: strong", ["dynamo", "postgres"]],
  ["postgres", "writeLevel: remote_apply", ["postgres:remote_apply"]],
  ["cassandra", "writeLevel: ALL", ["cassandra:ALL writes"]],
  ["cassandra", "writeLevel: ALL, reads: strong", ["cassandra:ALL+strong"]],
] as const)
  test(`the rows of ${systems} with ${keys} are ${labels.join(", ")} [slow]`, async (t) => {
    const type = openFile(t, systems, keys);
    const result: RunResult = JSON.parse(await type("run f.yaml --seed 1 --json"));
    t.deepEqual(
      result.cases.map((each) => getCaseLabel(result, each)),
      [...labels],
    );
    const compared = await type("compare f.yaml --seed 1");
    for (const label of labels) t.true(compared.includes(`\n  ${label}  `), compared);
  });

test("the JSON of a comparison has each system under the name that was listed [slow]", async (t) => {
  const type = openFile(t, "dynamodb, cassandra", "reads: strong");
  for (const seeds of ["--seed 1", "--seeds 2"]) {
    const { systems } = JSON.parse(await type(`compare f.yaml ${seeds} --json`));
    t.like(systems, { dynamodb: { setup: { reads: "strong" } } });
    t.deepEqual(Object.keys(systems), ["dynamodb", "cassandra"]);
  }
});

test("a plain name and its level keep a row each [slow]", async (t) => {
  const type = openFile(t, "dynamodb", "reads: strong");
  const out = await type("compare f.yaml --seed 1 --systems dynamodb,dynamodb:strong");
  t.regex(out, /^ {2}dynamodb:strong \(2\) .*\n {2}dynamodb:strong {2}/m);
});

test("trace accepts the label of a row [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = "systems: [dynamo, dynamodb]\nworkload: { rate: 10/s, reads: strong }\nduration: 1s";
  writeFileSync(join(directory, "f.yaml"), file);
  const { code, out, err } = await type(
    ..."trace f.yaml --seed 1 --case dynamodb:strong".split(" "),
  );
  t.is(code, 0, err);
  t.regex(out, /router/);
});
