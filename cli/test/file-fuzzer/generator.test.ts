import test from "ava";
import * as fc from "fast-check";
import { requestKinds } from "../../../scenarios/inputs/workload/request-kinds.ts";
import { allOptions } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { operationSchemas } from "../../../scenarios/scenario-file/schema/fault-schema.ts";
import { scenarioFileSchema } from "../../../scenarios/scenario-file/schema/schema.ts";
import {
  indexSchema,
  inlineTableSchema,
  tableActionSchemas,
} from "../../../scenarios/scenario-file/schema/table-schema.ts";
import { topologySchema } from "../../../scenarios/scenario-file/schema/topology-schema.ts";
import { workloadSchema } from "../../../scenarios/scenario-file/schema/workload-schema.ts";
import { systemNames } from "../../../scenarios/systems/registry/databases.ts";
import { timelineActions } from "../../../sim/faults/timeline-entry.ts";
import { hasSystem, listPaths, listSystems } from "./file-data.test-helper.ts";
import { generateFile, type Schema, scenarioFiles } from "./generator.test-helper.ts";

test("the files cover every system, key, request type, fault and action [slow]", async (t) => {
  const files = await fc.sample(scenarioFiles(), { seed: 1, numRuns: 3_000 });
  const drawn = new Set(
    files.flatMap(listPaths).map((path) => path.filter((it) => typeof it === "string").join(".")),
  );
  const expected = Object.entries({
    "": Object.keys(scenarioFileSchema.properties),
    "table.": Object.keys(inlineTableSchema.properties),
    "table.indexes.": Object.keys(indexSchema.properties),
    "topology.": Object.keys(topologySchema.properties),
    "workload.": Object.keys(workloadSchema.properties),
    "workload.requests.": requestKinds,
    "faults.": [
      ...timelineActions,
      ...Object.keys({ ...tableActionSchemas, ...operationSchemas }),
      "heal",
    ],
  }).flatMap(([prefix, keys]) => keys.map((key) => prefix + key));
  t.deepEqual(
    expected.filter((path) => !drawn.has(path)),
    // Oracles add all but the table file.
    `randomFaults requireFaultEffects failureRates tenants phases expect cases vary controls answer headline metrics labels demonstration
    table.file workload.workers workload.thinkTime workload.transactions workload.isolation`.split(
      /\s+/,
    ),
  );
  for (const name of systemNames)
    t.true(
      files.some((file) => hasSystem(file, name)),
      name,
    );
  const plain = files.filter((file) => !file.table && !file.client && !("items" in file.workload));
  for (const name of systemNames) {
    t.true(
      plain.some((file) => listSystems(file).includes(name)),
      `${name} with its defaults`,
    );
    const hasLevel = files.flatMap(listSystems).some((each) => each.startsWith(`${name}:`));
    // DynamoDB's only levels are those of `workload.reads`.
    t.is(hasLevel, name !== "dynamodb", `${name} with a level`);
  }
});

test("a new key is drawn from its examples, and one without any is an error", async (t) => {
  const sample = (color: Schema) =>
    fc.sample(scenarioFiles({ properties: { color } }), { seed: 1, numRuns: 100 });
  t.true((await sample({ examples: ["red"] })).some(({ color }) => color === "red"));
  await t.throwsAsync(sample({ type: "string" }), { message: /cannot draw color/ });
});

test("every option accepts its own examples", (t) => {
  for (const [name, { examples, parse }] of Object.entries(allOptions)) {
    for (const example of examples)
      t.not(parse(example === true ? "" : `${example}`), undefined, `${name}: ${example}`);
  }
});

test("a seed always gives the same file", async (t) => {
  t.deepEqual(await generateFile(7), await generateFile(7));
  t.notDeepEqual(await generateFile(7), await generateFile(8));
});
