/** Lets `trace`, `film` and `shrink` take a stored run in place of a scenario. */

import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Command, Option } from "commander";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { listScenarioFiles } from "../../catalog/catalog-files.ts";
import { isFile } from "../../catalog/user-scenario/path.ts";
import { tryReadText } from "../../files/folders.ts";
import { UsageError } from "../../process/usage-error.ts";
import { type ParsedRunFile, parseRunFile } from "../../run-store/run-file.ts";
import { displayPath, type InputFile, readInputFile } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { isScenarioFile } from "../shrink/read-scenario-file.ts";
import type { RunSources } from "./run-sources.ts";

export type StoredArgument = ParsedRunFile & RunSources;

export const scenarioOption = (): Option =>
  new Option(
    "--scenario <file>",
    "for a stored run or a shrunk file: your copy of its code or scenario file",
  );

/**
 * Returns undefined if the command's argument is a scenario.
 *
 * @param allowed the options that do not change the run
 */
export function readStoredArgument(
  io: Io,
  command: Command,
  allowed: readonly string[],
): StoredArgument | undefined {
  const [name = ""] = command.args;
  const flags = command.opts();
  if (!isStoredRun(io, name)) {
    if (flags.scenario === undefined) return undefined;
    throw new UsageError(`--scenario applies only to a stored run, and ${name} is not one`);
  }
  const { file, text } = readInputFile(io, name);
  const stored = parseRunFile(text, displayPath(io, file));
  rejectRunOptions(command, allowed);
  return { ...stored, file, flags };
}

/** @throws UsageError for an option that is not allowed with a stored run */
export function rejectRunOptions(
  command: Command,
  allowed: readonly string[],
  name = command.args[0],
): void {
  for (const option of command.options) {
    const key = option.attributeName();
    if (command.getOptionValueSource(key) !== "cli" || ["scenario", ...allowed].includes(key))
      continue;
    throw new UsageError(
      `${option.long} cannot be combined with ${name}: a stored run has its own seed, settings, workload and faults`,
    );
  }
}

/** Returns undefined if the argument is not a shrunk file. */
export function readShrunkArgument(io: Io, name: string): InputFile | undefined {
  const path = resolve(io.directory, name);
  const text = /\.json$/i.test(name) ? tryReadText(path) : undefined;
  return text !== undefined && isScenarioFile(text)
    ? { file: path, text, isReport: false }
    : undefined;
}

function isStoredRun(io: Io, name: string): boolean {
  // A built-in name keeps its meaning. "./NAME" selects a folder with the same name.
  if (listScenarioFiles(io.scenarios).has(resolveScenarioAlias(name))) return false;
  const path = resolve(io.directory, name);
  if (!existsSync(path)) return /\.html?$/i.test(name);
  if (!statSync(path).isFile()) return existsSync(join(path, "config.json"));
  if (!/\.json$/i.test(name)) return !isFile(name);
  const data = tryParseJson(readInputFile(io, name).text);
  return isObject(data) && data.tool === "quorate" && data.is === undefined;
}
