import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { Ajv } from "ajv";
import test from "ava";
import { parse } from "yaml";
import { timelineActions } from "../../../sim/faults/timeline-entry.ts";
import { InputError } from "../../inputs/parsing.ts";
import {
  everyFault,
  everyKey,
  everyTableKey,
  inconsistentFiles,
  malformedFiles,
} from "../files.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";
import { createPublishedSchema } from "./published-schema.test-helper.ts";

const docs = new URL("../../../docs/", import.meta.url);
const scenarioFileSchema = await createPublishedSchema();
const validate = new Ajv({ allowUnionTypes: true, strictTypes: false, inlineRefs: false }).compile(
  scenarioFileSchema,
);

test("docs/scenario.schema.json matches the reader's schema [golden]", (t) => {
  const file = new URL("scenario.schema.json", docs);
  const text = `${JSON.stringify(scenarioFileSchema, undefined, 2)}\n`;
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, text);
  t.is(readFileSync(file, "utf8"), text, "run `npm run golden`");
});

test("the schema completes the names of settings, including the databases' own", (t) => {
  const { settings, client } = scenarioFileSchema.definitions;
  for (const name of [
    "leaderLease",
    "splitTriggerDelay",
    "gc_grace_seconds",
    "electionTimeoutMillis",
  ])
    t.regex(
      settings.properties[name]!.description,
      /^(dynamodb|cassandra|mongodb): .+ Default /,
      name,
    );
  t.truthy(client.properties.timeout);
});

test("the schema accepts the examples, every key and every kind of fault", (t) => {
  const examples = readdirSync(new URL("example/", docs))
    .filter((name) => name.endsWith(".yaml") && name !== "tables.yaml")
    .map((name) => readFileSync(new URL(`example/${name}`, docs), "utf8"));
  t.true(examples.length >= 4);
  for (const text of examples) t.true(text.trimEnd().split("\n").length <= 30);
  for (const text of [...examples, everyKey, everyTableKey, everyFault])
    t.true(validate(parse(text)), JSON.stringify(validate.errors?.at(-1)));
  for (const action of timelineActions) t.true(everyFault.includes(` ${action}: `), action);
});

test("the manual shows the examples as they are, and its other files are valid", (t) => {
  const page = readdirSync(docs)
    .filter((name) => name.endsWith(".md"))
    .map((name) => readFileSync(new URL(name, docs), "utf8"))
    .join("\n");
  const blocks = [...page.matchAll(/```yaml\n(?:# docs\/(\S+)\n)?([^`]+)```/g)];
  t.is(blocks.filter(([, path]) => path !== undefined).length, 3);
  const excerpts = [...page.matchAll(/```yaml\n# From (\S+)\n([^`]+)```/g)];
  t.is(excerpts.length, 5);
  for (const [, path, text = ""] of excerpts)
    t.true(readFileSync(new URL(`../${path}`, docs), "utf8").includes(text), path);
  for (const [, path, text = ""] of blocks) {
    const value = parse(text);
    const keys = Array.isArray(value) ? { faults: value } : value;
    // One file shows an error, and the others are workflows of GitHub Actions.
    const isScenario = !/^# (typo\.yaml|\w+\.yml)\n/.test(text);
    t.is(validate({ systems: "cassandra", ...keys }), isScenario, text);
    if (path !== undefined)
      t.is(readFileSync(new URL(path, docs), "utf8").replace(/^.*\n/, ""), text);
  }
});

test("each of the five topics has an example of at most 15 lines", (t) => {
  for (const name of [
    "leader-election",
    "quorum-writes",
    "isolated-region",
    "gsi-lag",
    "hot-key",
  ]) {
    const text = readFileSync(new URL(`example/${name}.yaml`, docs), "utf8");
    t.true(text.trimEnd().split("\n").length <= 15, name);
  }
});

test("the schema rejects the files whose structure the reader rejects", (t) => {
  for (const [text] of malformedFiles) t.false(validate(parse(text)), text);
  for (const [text] of inconsistentFiles) t.true(validate(parse(text)), text);
});

/** Yields copies of the data in which one value is replaced or removed, or one key is added. */
function* mutate(data: unknown): Generator<unknown> {
  yield* [null, true, -1, 1.5, 7, "", "x", "1s", [], ["x"], {}];
  if (typeof data !== "object" || data === null) return;
  const isList = Array.isArray(data);
  if (!isList) yield { ...data, extra: 1 };
  for (const [key, value] of Object.entries(data)) {
    if (!isList) yield Object.fromEntries(Object.entries(data).filter(([each]) => each !== key));
    for (const changed of mutate(value))
      yield Object.assign(isList ? [...data] : { ...data }, { [key]: changed });
  }
}

test("a changed file is valid for the schema if the reader accepts it, and no error lacks a position [slow]", async (t) => {
  const { faults, ...rest } = parse(everyFault);
  const files = [
    ...mutate(parse(everyKey)),
    ...mutate(parse(everyTableKey)),
    ...(faults as unknown[]).flatMap((fault) =>
      [...mutate(fault)].map((changed) => ({ ...rest, faults: [changed] })),
    ),
  ];
  let accepted = 0;
  for (const data of files) {
    const text = JSON.stringify(data);
    const error = await parseScenario(text).then(
      () => undefined,
      (thrown: Error) => thrown,
    );
    if (error === undefined) {
      accepted += 1;
      const isValid = validate(data);
      t.true(isValid, `${validate.errors?.[0]?.instancePath} in ${text}`);
    } else
      t.true(
        error instanceof InputError && /^scenario.yaml:1:\d+: /.test(error.message),
        `${error} in ${text}`,
      );
  }
  t.true(accepted > 100 && files.length - accepted > 1_000);
});
