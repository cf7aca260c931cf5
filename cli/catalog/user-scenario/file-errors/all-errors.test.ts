import test from "ava";
import { parse, stringify } from "yaml";
import { EntryError } from "../../../../scenarios/scenario-file/entry.ts";
import {
  everyKey,
  everyTableKey,
  inconsistentFiles,
  malformedFiles,
} from "../../../../scenarios/scenario-file/files.test-helper.ts";
import { parseScenario } from "../../../../scenarios/scenario-file/scenario-file.ts";
import { listAllErrors } from "./all-errors.ts";

const options = { name: "f" };

const listErrors = (text: string): Promise<readonly string[]> =>
  parseScenario(text, options).then(
    () => [],
    async (error) =>
      (error instanceof EntryError ? await listAllErrors(error, text, options) : [error]).map(
        ({ message }) => message,
      ),
  );

const listLines = async (text: string) =>
  (await listErrors(text)).map((each) => Number(each.split(":")[1]));

test("independent errors are listed in the order of the file", async (t) => {
  const text = `systems: cassandra
expect: {holds: linearisable}
faults:
  - {at: 1s, crsh: leader, between: a}
  - {at: 1, crash: storage-a, duration: 1s}
  - {at: 1s, pause: storage-z}
workload: {writes: 2, keyz: 5}
client:
  timeout: soon
  attempts: many
  sokets: 1`;
  t.deepEqual(await listLines(text), [2, 4, 5, 5, 6, 7, 7, 9, 10, 11]);
});

test("an error in a shared key is listed once, and each case has its own", async (t) => {
  const text = `systems: dynamo
duration: 5
cases:
  - {name: a, workload: {rate: fast}}
  - {name: b, system: mongo}`;
  t.deepEqual(await listLines(text), [2, 4, 5]);
});

test("a value that refers to an invalid one is not reported", async (t) => {
  for (const text of [
    "systems: casandra\nsettings: {gcGrace: 1s}",
    "settings: {N: x, R: 5}\nsystems: dynamo",
    "topology: {zones: {east: x, west: 3}}\nsystems: dynamo\nfaults: [{at: 1s, outage: east}]",
    "cluster: {zones: [east]}\nsystems: dynamo\nfaults: [{at: 1s, outage: east}]",
    "faults: [{at: 1s, crsh: leader},\n {at: 2s, heal: all}]\nsystems: mongodb\nexpect: {writesResumeWithin: 1s}",
  ])
    t.deepEqual(await listLines(text), [1], text);
});

function* damage(value: unknown): Generator<unknown> {
  yield "?!";
  if (typeof value !== "object" || value === null) return;
  for (const [key, child] of Object.entries(value)) {
    for (const each of damage(child)) yield Object.assign(structuredClone(value), { [key]: each });
    if (!Array.isArray(value)) yield { ...value, [key]: undefined, zzz: child };
  }
}

test("a file with one invalid key or value has one error [slow]", async (t) => {
  const damaged = [everyKey, everyTableKey].flatMap((text) =>
    [...damage(parse(text))].map((each) => stringify(each)),
  );
  const several = [];
  for (const text of [
    ...[...malformedFiles, ...inconsistentFiles].map(([each]) => each),
    ...damaged,
  ]) {
    const errors = await listErrors(text);
    if (errors.length > 1) several.push(errors);
  }
  t.deepEqual(several, []);
});

test("a misplaced setting gets the section that accepts it [slow]", async (t) => {
  for (const [key, section] of [
    ["leaderLease", "settings"],
    ["timeout", "client"],
  ]) {
    for (const place of [
      (entry: string) => `systems: dynamodb\n${entry}`,
      (entry: string) => `systems: dynamodb\ncases: [{name: a, ${entry}}]`,
      (entry: string) => `systems: dynamo\ncases: [{name: a, system: dynamodb, ${entry}}]`,
    ]) {
      const errors = await listErrors(place(`${key}: 2s`));
      t.regex(errors.join("\n"), new RegExp(`^.*did you mean ${section}: \\{ ${key}: … \\}\\?$`));
      t.deepEqual(await listErrors(place(`${section}: {${key}: 2s}`)), []);
    }
  }
  t.notRegex(`${await listErrors("systems: dynamo\nleaderLease: 2s")}`, /did you mean/);
});
