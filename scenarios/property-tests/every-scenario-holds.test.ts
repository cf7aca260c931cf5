import test from "ava";
import * as fc from "fast-check";
import { linearizable } from "../../properties/checks/histories/linearizable.ts";
import { scriptedWorkload } from "../../sim/client/workload/scripted-workload.ts";
import { crash } from "../../sim/faults/crash.ts";
import { ms } from "../../sim/kernel/time.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { generatedScenarios } from "../engine/testing/generated-scenarios.ts";
import { dynamodb } from "../systems/dynamodb.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";

const of = (bug: string) =>
  generatedScenarios({
    system: bug === "" ? dynamodb() : dynamodb().with({ bug }),
    checks: [linearizable],
    faults: { intensity: 3 },
  });

test("a correct system passes", (t) => {
  t.notThrows(() => everyScenarioHolds(of(""), { runs: 4 }));
});

test("a bug is found, shrunk to one write, and reproduced by seed and path [slow]", (t) => {
  const find = (options: { seed: number; path?: string }) =>
    t.throws(() => everyScenarioHolds(of("ack-before-quorum"), options), {
      instanceOf: CheckFailure,
    });
  const error = find({ seed: 2 });
  t.regex(error.message, /^acknowledged-is-durable fails on seed \d+ of generated: /);
  t.regex(error.message, /\nShrunk to 1 request and 0 faults in .*:\n {2}[\d.]+ s {2}client/);
  const [, path] = /\{ seed: 2, path: "([\d:]+)" \}\)$/m.exec(error.message)!;
  t.is(find({ seed: 2, path: path! }).message, error.message);
});

test("an error other than a failed check is rethrown", (t) => {
  const faults = [crash({ machine: "storage-z", from: ms(1), until: ms(2) })];
  const impossible = of("").map((scenario) => ({ ...scenario, faults }));
  t.throws(() => everyScenarioHolds(impossible, { runs: 1 }), {
    instanceOf: RangeError,
    message: /storage-z/,
  });
});

test("runs in which nothing happens do not pass", (t) => {
  const idle = generatedScenarios({
    system: dynamodb(),
    checks: [linearizable],
    workload: () => fc.constant(scriptedWorkload([])),
    faults: "none",
  });
  t.throws(() => everyScenarioHolds(idle, { runs: 2 }), {
    message: /^18 of 18 draws had nothing to examine/,
  });
});
