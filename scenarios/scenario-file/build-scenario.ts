/** Builds a scenario from an object. It is read as YAML, so that the printed file is what ran. */

import { Document, isMap, isSeq, visit } from "yaml";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import type { Scenario } from "../engine/scenario.ts";
import { withShortStack } from "../engine/testing/error-stack.ts";
import { fileFormatter } from "../engine/testing/printed-file.ts";
import { InputError, type JsonObject } from "../inputs/parsing.ts";
import { type Path, parseScenarioDocument } from "./document.ts";
import { finishScenario, parseOptionKeys } from "./scenario-file.ts";
import type { ParseScenarioOptions } from "./scenario-reader.ts";
import type { CheckedDescription } from "./schema/checked-literals.ts";
import { makeEditableAtOnce, openAtOnce } from "./sync-reader.ts";

/**
 * Builds a scenario from an object with the keys and values of a scenario file. A duration is text
 * such as "1.5s", and never a number. fast-check prints the scenario as a file for `quorate run`.
 *
 * @throws InputError that starts with the path of the invalid value, such as "faults.0.for"
 */
export function buildScenario<
  const Systems = undefined,
  const Checks = string,
  const Faults = unknown,
  const Length = unknown,
  Settings = unknown,
  Client = unknown,
>(
  description: CheckedDescription<Systems, Checks, Faults, Length, Settings, Client>,
  options: ParseScenarioOptions = {},
): Scenario {
  return withShortStack(() => {
    validateOptions("buildScenario", options, parseOptionKeys);
    return buildDescription(description, options);
  });
}

/** What each scenario was built from. A modified copy has no entry. */
export const descriptionSources = new WeakMap<
  Scenario,
  { readonly data: JsonObject; readonly options: ParseScenarioOptions }
>();

/** @param skipsAssembly see `ScenarioSource` */
export function buildDescription(
  description: unknown,
  options: ParseScenarioOptions,
  skipsAssembly = false,
): Scenario {
  const { text, data, document, read } = openDescription(description, options, skipsAssembly);
  const scenario = finishScenario(read(), text, options);
  makeEditableAtOnce(scenario, { text, document, options });
  descriptionSources.set(scenario, { data, options });
  // It is not enumerable, because a modified copy of the scenario no longer matches the file.
  return Object.defineProperty(scenario, fileFormatter, {
    value: (seed = data.seed, flags = "") => formatDescription(data, seed, flags),
  });
}

/** The data of opened descriptions, and their copies with other durations, need not be parsed again. */
export const parsedDescriptions = new WeakSet<object>();

export function openDescription(
  description: unknown,
  options: ParseScenarioOptions,
  skipsAssembly = false,
) {
  const text = toYaml(description);
  const data = parsedDescriptions.has(description as object)
    ? description
    : parseScenarioDocument(text, "buildScenario()").data;
  const locate = (path: Path) => path.join(".") || "buildScenario()";
  const document = { data, locate, isFromCode: true } as const;
  const { read, setups } = openAtOnce({ text, document, options, skipsAssembly });
  return {
    read,
    document,
    text,
    data: data as JsonObject,
    setups,
  };
}

export const formatDescription = (
  { seed: _, ...file }: JsonObject,
  seed: unknown,
  flags = "",
  effect = "replays the run and writes its HTML report",
): string => `
# Save as scenario.yaml, and run: npx quorate run scenario.yaml${flags}
# That ${effect}.
${toYaml(file)}seed: ${seed ?? "1 # or the seed that the test passed to simulate()"}
`;

/** Writes one line for each top-level key, fault and case. */
function toYaml(value: unknown): string {
  const document = new Document(value ?? null, rejectCode, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_, node) {
      node.flow = node !== document.contents && !(isSeq(node) && node.items.some(isMap));
    },
  });
  return document.toString({ lineWidth: 0 });
}

function rejectCode(key: unknown, value: unknown): unknown {
  if (typeof Object(value).then === "function")
    throw new InputError(
      `buildScenario(): ${key || "the description"} is a promise: expected the value that it resolves to`,
    );
  if (typeof value !== "function" && typeof Object(value).generate !== "function") return value;
  throw new InputError(
    `buildScenario(): ${key || "the description"} is a function or an arbitrary: expected plain data, as in fc.record({ ... }) or arbitrary.map((value) => ({ ... }))`,
  );
}
