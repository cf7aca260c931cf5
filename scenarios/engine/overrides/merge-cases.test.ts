import test from "ava";
import streamReaders from "../../catalog/generated/stream-readers.generated.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import { editScenario } from "./edit-scenario.ts";
import { replaceFaults } from "./fault-replacement.ts";
import { labelGroups, mergeIdenticalCases } from "./merge-cases.ts";
import { underRandomFaults } from "./under-random-faults.ts";

const parseCases = (expect = "{ maxOutage: 9s }", keys = "") =>
  parseScenario(`systems: [dynamo]
workload: { rate: 50/s }
duration: 1s
cases:
  - { name: calm, expect: { holds: [acknowledged-writes-survive] } }
  - { name: crash, faults: [{ at: 0s, zone-outage: a, for: 500ms }], expect: ${expect} }
answer: { outcome: "a crash left {outage of crash}" }
${keys}`);

const mergeWithoutFaults = (scenario: Scenario) => mergeIdenticalCases(replaceFaults(scenario, []));

test("a merged case keeps the first name and every expectation", async (t) => {
  const source = await parseCases();
  const { cases } = mergeWithoutFaults(source);
  t.is(cases.length, 1);
  t.like(cases[0], { name: "calm", merged: { names: ["dynamo, calm", "dynamo, crash"] } });
  const listChecks = (all: Scenario["cases"]) =>
    new Set(all.flatMap(({ expect }) => expect.map(({ property }) => property.name)));
  t.deepEqual(listChecks(cases), listChecks(source.cases));
});

test("cases stay apart if their expectations need both, or the scenario keeps identical cases", async (t) => {
  for (const scenario of [
    await parseCases("{ metrics: { requests: { relativeTo: calm, min: 0.5 } } }"),
    await parseCases("{ violated: [acknowledged-writes-survive] }"),
    { ...(await parseCases()), keepsIdenticalCases: true as const },
  ])
    t.is(mergeWithoutFaults(scenario).cases.length, 2);
});

test("cases that differ only in their stream consumers stay apart", (t) => {
  t.is(mergeWithoutFaults(streamReaders).cases.length, streamReaders.cases.length);
});

test("a label keeps only the parts of a name that the override has left", (t) => {
  t.deepEqual(labelGroups([["W=2, down", "W=2, cut"], ["W=3, down"]]), ["W=2", "W=3"]);
  t.deepEqual(labelGroups([["calm", "crash"], ["small"]]), ["setup of calm", "small"]);
  t.is(labelGroups([["calm", "crash"]]), undefined);
});

test("an outcome is not stated for other faults or an edited case [slow]", async (t) => {
  const source = await parseCases();
  const readSubject = (scenario: Scenario) =>
    runScenario(scenario, { seed: 1, mode: "fast", record: false }).recording.result.subject;
  t.truthy(readSubject(source));
  for (const changed of [
    replaceFaults(source, []),
    underRandomFaults(source, 1),
    await editScenario(source, { "cases.1.faults": "[]" }),
  ])
    t.is(readSubject(changed), undefined);
});

test("a path replaces a case's own value in a demonstration", async (t) => {
  const countFaults = async (keys: string) => {
    const source = await parseCases(undefined, keys);
    const { cases, faults } = await editScenario(source, { faults: "[]" });
    return (cases[1]!.faults ?? faults).length;
  };
  t.is(await countFaults("demonstration: true"), 0);
  t.is(await countFaults(""), 1);
});
