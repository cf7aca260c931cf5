/** `--vary` and `--baseline`. Each combination of values becomes the options of an ordinary run. */

import { statSync } from "node:fs";
import { resolve } from "node:path";
import { type Command, Option } from "commander";
import type { Variant, Variation } from "../../properties/results/study-result.ts";
import {
  resolveSettingNames,
  resolveVariation,
} from "../../scenarios/engine/overrides/setting-names.ts";
import {
  formatValues,
  getFileVariation,
  listVariants,
  rejectVariation,
  validateValues,
} from "../../scenarios/engine/overrides/variants.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { InputError } from "../../scenarios/inputs/parsing.ts";
import {
  optionsByPath,
  selectOptions,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { validatePoint } from "../../scenarios/study/validate-point.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { findScenario } from "../catalog/catalog.ts";
import { splitSystemSuffix } from "../catalog/system-suffix.ts";
import { isDataFile } from "../catalog/user-scenario/path.ts";
import type { RunParameters } from "../formats/run-types.ts";
import { UsageError, withRangeErrorsAsUsage } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { type FaultFlags, noFaults } from "./fault-flags.ts";
import { getLoadOptions, type ParameterFlag } from "./parameter-flag.ts";
import { applyScenarioOptions } from "./scenario-options.ts";
import { type Changes, collect, parseChanges, readChanges } from "./settings.ts";
import { validateRun } from "./validate-run.ts";
import { findOverridingFlag } from "./workload/load-flags.ts";

export interface VaryFlags {
  readonly vary?: readonly string[];
  readonly baseline?: true;
  readonly set?: readonly string[];
}

type Options = Omit<RunParameters, "scenario" | "seed" | "mode">;

export const withVaryFlags = (command: Command): Command =>
  command
    .addOption(
      new Option("--vary <name=a,b>", "try each value of a setting or path; may be repeated")
        .argParser(collect)
        .conflicts("claims"),
    )
    .addOption(new Option("--baseline", "add the same runs without faults").conflicts("claims"));

export const isStudy = (scenario: Scenario, { vary, baseline, set }: VaryFlags): boolean =>
  (vary ??
    baseline ??
    Object.keys(getFileVariation(scenario.file, readChanges(set, scenario)))[0]) !== undefined;

/** For a command that runs one configuration, so that `--set` must fix every name of `vary`. */
export function rejectVary(
  command: string,
  scenario: Scenario,
  { set }: Pick<VaryFlags, "set">,
): void {
  withRangeErrorsAsUsage(() =>
    rejectVariation(
      scenario.file,
      resolveSettingNames(parseChanges(set), scenario),
      command,
      (name, value) => `choose a value, as in --set ${shellQuote(`${name}=${value}`)}, or use run`,
    ),
  );
}

/** A file with `survives` implies `--faults each`. */
export async function isFaultMatrix(
  { scenarios, directory }: Io,
  names: readonly string[],
  { faults, ...flags }: VaryFlags & FaultFlags & ParameterFlag,
): Promise<boolean> {
  if (faults !== undefined)
    return (
      ["each", "pairs"].includes(faults) &&
      !statSync(resolve(directory, faults), { throwIfNoEntry: false })?.isFile()
    );
  for (const name of names.filter(isDataFile)) {
    const { cases } = await findScenario({ scenarios, directory }, name, getLoadOptions(flags));
    if (cases.some(({ expect }) => expect.some(({ property }) => property.name === "survives")))
      return true;
  }
  return false;
}

/** Returns the options with which a single run is a run of this variant. */
export function applyVariant<Given extends Options>(
  options: Given,
  variant?: Partial<Variant>,
): Given {
  const { weather: _, pct: __, ...withoutRandomFaults } = options;
  const base = variant?.baseline ? { ...withoutRandomFaults, schedule: noFaults } : options;
  return { ...base, changes: { ...options.changes, ...variant?.values } } as Given;
}

export async function loadVariant(
  io: Parameters<typeof findScenario>[0],
  name: string,
  sharedOptions: Options,
  variant?: Partial<Variant>,
  replacement?: Workload,
): Promise<{ readonly scenario: Scenario; readonly changes: Changes }> {
  const options = applyVariant(sharedOptions, variant);
  const source = await findScenario(io, name, { ...options, replacement });
  return { scenario: applyScenarioOptions(source, options), changes: options.changes };
}

/**
 * Combines `--vary` with the files' key `vary`, and validates every point of every scenario.
 *
 * @throws UsageError that names the invalid combination
 */
export async function readVariation(
  io: Io,
  names: readonly string[],
  options: Options,
  flags: VaryFlags,
): Promise<Variation> {
  // The caller has printed the notes of the unchanged files.
  const notes = new Set<string>();
  const quiet = { ...io, err: { ...io.err, write: (note: string) => void notes.add(note) } };
  const scenarios: Scenario[] = [];
  const { changes } = options;
  for (const name of names) scenarios.push(await findScenario(quiet, name, options));
  const given = readVaryFlags(flags.vary, ...scenarios);
  const variations = scenarios.map(({ file }) => ({
    ...getFileVariation(file, changes),
    ...given,
  }));
  const [vary = given] = variations;
  const other = variations.findIndex((each) => JSON.stringify(each) !== JSON.stringify(vary));
  if (other !== -1)
    throw new UsageError(
      `${names[0]} and ${names[other]} vary different values: sweep them separately`,
    );
  if (Object.keys(vary).length === 0 && !flags.baseline) return vary;
  withRangeErrorsAsUsage(() => validateValues(vary));
  const printed = notes.size;
  for (const name of names) {
    for (const path of Object.keys(vary)) {
      const flag = findOverridingFlag(path, options) ?? findReplacingFlag(name, path, options);
      if (flag) throw new UsageError(`cannot vary ${path}, because ${flag} overrides it`);
    }
    let hasFaults = false;
    for (const variant of listVariants(vary, flags.baseline))
      if (await validateVariant(quiet, name, options, variant)) hasFaults = true;
    if (flags.baseline && !hasFaults)
      throw new UsageError(`--baseline removes the faults, but this run of ${name} has none`);
  }
  for (const note of [...notes].slice(printed)) io.err.write(note);
  return vary;
}

async function validateVariant(io: Io, name: string, options: Options, variant: Variant) {
  try {
    const parameters = applyVariant(options, variant);
    const load = { ...selectOptions(parameters.changes), ...options.load };
    if (
      (load.wcu ?? load.rcu) !== undefined &&
      (load.onDemand ?? load.maxWcu ?? load.maxRcu) !== undefined
    )
      throw new UsageError("a table cannot have options of both provisioned and on-demand mode");
    const { scenario } = await loadVariant(io, name, options, variant);
    validateRun(scenario, parameters);
    return validatePoint(scenario, options.changes, variant.values);
  } catch (error) {
    if (
      !(error instanceof UsageError || error instanceof RangeError || error instanceof InputError)
    )
      throw error;
    throw new UsageError(`with ${formatValues(variant.values) || "--baseline"}: ${error.message}`);
  }
}

function findReplacingFlag(name: string, path: string, options: Options): string | undefined {
  const [root] = path.split(".");
  if (optionsByPath.get(path) === "length" && options.for) return "--for";
  if (root === "faults" && options.schedule) return "--faults";
  if ((root === "workload" || root === "duration") && options.workload) return "--workload";
  return root === "systems" && splitSystemSuffix(name).system ? "--system" : undefined;
}

/** Like `parseVaryFlags`, but translates the old names of the scenarios' settings. */
export const readVaryFlags = (
  texts: readonly string[] | undefined,
  ...scenarios: readonly Scenario[]
): Variation => withRangeErrorsAsUsage(() => resolveVariation(parseVaryFlags(texts), ...scenarios));

export function parseVaryFlags(texts: readonly string[] = []): Variation {
  const vary = new Map<string, readonly string[]>();
  for (const text of texts) {
    const [, name, list = ""] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(text) ?? [];
    const values = splitValues(list);
    if (name === undefined || values === undefined) {
      const expected = values
        ? "name=a,b, such as client.timeout=1s,2s"
        : "matching brackets and quotes";
      throw new UsageError(`invalid --vary "${text}": expected ${expected}`);
    }
    if (vary.has(name))
      throw new UsageError(`--vary specifies ${name} twice: expected one list of values`);
    vary.set(name, values);
  }
  return Object.fromEntries(vary);
}

/** Splits at the commas outside brackets and quotes. Returns undefined if one is left open. */
function splitValues(list: string): readonly string[] | undefined {
  const values = [""];
  let depth = 0;
  for (const [token] of list.matchAll(/"[^"]*"|'[^']*'|./gs)) {
    if ("[{".includes(token)) depth += 1;
    if ("]}".includes(token)) depth -= 1;
    if (token === '"' || depth < 0) return undefined;
    values.push(token === "," && depth === 0 ? "" : values.pop() + token);
  }
  return depth > 0 ? undefined : values.map((each) => each.trim().replace(/^(["'])(.*)\1$/s, "$2"));
}
