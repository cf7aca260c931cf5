/**
 * Turns a scenario file of the catalog into a named scenario. It compiles like any other file. The
 * catalog adds only its topic, seeds and claims.
 */

import { markBuiltIn } from "../engine/expectation.ts";
import { pathListers } from "../engine/overrides/edit-scenario.ts";
import { type Case, type Scenario, scenario } from "../engine/scenario.ts";
import type { Topic } from "../engine/topics.ts";
import {
  type SystemFactories,
  type SystemModules,
  toSystemModules,
} from "../scenario-file/deployment/systems.ts";
import { makeEditable } from "../scenario-file/scenario-file.ts";
import { openSource, readScenarioSource } from "../scenario-file/scenario-reader.ts";

/** The last key of the file. A copy does not have it. */
export interface CatalogEntry {
  readonly topic: Topic;
  /** The number of seeds on which the expectations are known to hold. Default 100. */
  readonly seeds?: number;
  /** The metrics that summarize each claim of `claims.ts`. */
  readonly claims?: Readonly<Record<string, readonly string[]>>;
  /** The key metrics of a scenario without a claim. */
  readonly metrics?: readonly string[];
}

/** @param text the copy of the file, which is parsed only to edit it */
export function readCatalogFile(
  name: string,
  text: string,
  { catalog, ...data }: { readonly catalog: CatalogEntry; readonly [key: string]: unknown },
  factories: SystemFactories,
  dynamodb?: SystemModules["dynamodb"],
) {
  const document = { data, locate: (path: readonly unknown[]) => `${name}: ${path.join(".")}` };
  const opened = openSource({ text, document, options: { name }, isValid: true });
  const modules = opened.map(({ setup }) => toSystemModules(setup, factories, dynamodb));
  const toNamed = (read: Scenario) => addCatalogEntry(read, catalog);
  const named = toNamed(readScenarioSource(opened, modules).scenario);
  return makeEditable(named, text, { name }, toNamed);
}

export function addCatalogEntry(
  read: Scenario,
  { topic, claims = {}, metrics = [], seeds }: CatalogEntry,
) {
  const { figures: _, ...rest } = read;
  const { compared } = read;
  const { content: __, ...file } = read.file!;
  pathListers.set(file, pathListers.get(read.file!)!);
  const figures = Object.entries({ ...claims, "–": metrics }).filter(([, names]) => names.length);
  const cases = read.cases.map(({ name, ...each }): Case => {
    const expect = each.expect.map(markBuiltIn);
    return { ...(file.hasCases && { name: name! }), ...each, expect };
  });
  return scenario({
    ...{ ...rest, topic, file, cases, claims: Object.keys(claims) },
    ...(compared && { compared: { ...compared, expect: compared.expect.map(markBuiltIn) } }),
    ...(seeds && { seeds: { first: 1, count: seeds } }),
    ...(figures.length > 0 && { figures: Object.fromEntries(figures) }),
  });
}
