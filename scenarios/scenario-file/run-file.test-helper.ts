import { recordHistory } from "../../properties/recorders/history-recorder.ts";
import { runScenario } from "../engine/run.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { resultOnly, runCase } from "../engine/runner/run-case.ts";
import type { Scenario } from "../engine/scenario.ts";
import { parseScenario } from "./scenario-file.ts";

export const runFile = async (text: string, { seed = 1, record = false } = {}) =>
  runScenario(await parseScenario(text), { seed, mode: "fast", record }).recording;

/** Runs each system of a file, and returns its result with the attempts of its workload. */
export const runEachSystem = async (text: string, seed = 1) =>
  runEachCase(await parseScenario(text), seed);

export function runEachCase(file: Scenario, seed = 1) {
  return prepare(file, { seed, changes: {} }).map(({ name, assembled }, index) => {
    const recorder = recordHistory();
    const options = { ...resultOnly, seed, observers: [recorder.observer] };
    const { result } = runCase(file.cases[index]!, name, assembled, options).recording;
    const failures = result.properties.filter(({ verdict }) => verdict !== "holds");
    return {
      name,
      failures: failures.map((each) => `${each.name}: ${each.reason}`),
      metric: (metric: string) => result.measures[metric]!.value,
      attempts: recorder.history().operations.filter(({ phase }) => phase === "load"),
    };
  });
}
