/** Builds a scenario from an object. It is read as YAML, so that the printed file is what ran. */

import { stringify } from "yaml";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import type { Scenario } from "../../engine/scenario.ts";
import { fileFormatter } from "../../engine/testing/printed-file.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { mongodb } from "../../systems/mongodb.ts";
import { relational } from "../../systems/relational.ts";
import { InputError } from "../parsing.ts";
import * as dynamodbReader from "./deployment/dynamodb.ts";
import { type SystemFactories, toSystemModules } from "./deployment/systems.ts";
import { type Path, parseScenarioDocument } from "./document.ts";
import { finishScenario, parseOptionKeys } from "./scenario-file.ts";
import { openSource, type ParseScenarioOptions, readScenarioSource } from "./scenario-reader.ts";
import type { CheckedNames, ScenarioDescription } from "./schema/description-type.ts";

const factories: SystemFactories = { dynamodb, dynamo, cassandra, mongodb, relational };

/**
 * Builds a scenario from an object with the keys and values of a scenario file. A duration is text
 * such as "1.5s", and never a number. fast-check prints the scenario as a file for `quorate run`.
 *
 * @throws InputError that starts with the path of the invalid value, such as "faults.0.for"
 */
export function buildScenario<const Systems = string, const Checks = string>(
  description: ScenarioDescription & CheckedNames<Systems, Checks>,
  options: ParseScenarioOptions = {},
): Scenario {
  validateOptions("buildScenario", options, parseOptionKeys);
  const text = toYaml(description);
  const { data } = parseScenarioDocument(text, "buildScenario()");
  const locate = (path: Path) => path.join(".") || "buildScenario()";
  const opened = openSource({ text, document: { data, locate, isFromCode: true }, options });
  const modules = opened.map(({ setup }) => toSystemModules(setup, factories, dynamodbReader));
  const parsed = readScenarioSource(opened, modules);
  const { seed: ownSeed, ...file } = data as ScenarioDescription;
  const format = (seed = ownSeed, flags = "") =>
    `\n# Save as scenario.yaml, and run: npx quorate run scenario.yaml${flags}\n${toYaml(file)}seed: ${seed ?? "1 # or the seed that the test passed to simulate()"}\n`;
  // It is not enumerable, because a modified copy of the scenario no longer matches the file.
  return Object.defineProperty(finishScenario(parsed, text, options), fileFormatter, {
    value: format,
  });
}

const toYaml = (value: unknown): string =>
  stringify(value ?? null, rejectCode, { aliasDuplicateObjects: false, lineWidth: 0 });

function rejectCode(key: unknown, value: unknown): unknown {
  if (typeof value !== "function" && typeof Object(value).generate !== "function") return value;
  throw new InputError(
    `buildScenario(): ${key || "the description"} is a function or an arbitrary: expected plain data, as in arbitrary.map((value) => buildScenario({ ... }))`,
  );
}
