import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import { mapScenario, type Scenario } from "../../../scenarios/engine/scenario.ts";
import { getReleaseAdapter } from "../../../scenarios/releases/adapters.ts";
import { findScenario } from "../../catalog/catalog.ts";
import {
  isGenerated,
  loadCustomTarget,
  validateUserScenario,
} from "../../catalog/user-scenario/load.ts";
import { filePath, isCodeFile } from "../../catalog/user-scenario/path.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatVersion, readVersion } from "../../process/version.ts";
import type { StoredInputs } from "../../run-store/stored-inputs.ts";
import type { Io } from "../../terminal/io.ts";
import { locateScenario, type RunSources, SourceError } from "./run-sources.ts";

interface StoredVersion {
  readonly version: string;
  readonly commit?: string;
}

export const hasStateFingerprint = (stored: StoredVersion): boolean =>
  getReleaseAdapter(stored).fingerprint === "states";

export const formatStoredVersion = ({ version, commit }: StoredVersion): string =>
  formatVersion({ number: version, commit });

/** A sentence, with a leading space, that names both versions. Empty if they are the same. */
export const describeVersionChange = (stored: StoredVersion): string =>
  stored.version === readVersion().number
    ? ""
    : ` It was recorded by ${formatStoredVersion(stored)} and replayed by ${formatVersion(readVersion())}.`;

/**
 * Explains why a file of another version cannot run. That version accepted the file, so this is a
 * result of the replay instead of bad input.
 *
 * @throws the error if this version wrote the file, or if it is not about the file
 */
export function explainUnrepeatable(stored: StoredVersion, error: unknown): string {
  const isAboutFile = error instanceof UsageError || error instanceof OwnCrash;
  if (!isAboutFile || stored.version === readVersion().number) throw error;
  // Runs up to 0.3.0 predate these flags.
  if (error instanceof SourceError && !/^0\.[1-3]\./.test(stored.version)) throw error;
  return `This version cannot repeat the run of ${formatStoredVersion(stored)}: ${error.message.replace(/(?<![.?])$/, ".")}`;
}

interface StoredRun extends StoredVersion {
  readonly scenario: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  readonly inputs?: StoredInputs;
}

/** True if an earlier generator drew the run. Only its system, clients and network can be rebuilt. */
export const hasEarlierGenerator = (stored: StoredRun): boolean =>
  getReleaseAdapter(stored).hasPartialFuzzer === true && stored.scenario.startsWith(fuzzPrefix);

export const describeGeneratorChange = (stored: StoredRun): string =>
  `generator of ${stored.scenario} has changed since ${formatStoredVersion(stored)} wrote this file`;

/**
 * Finds the scenario of a stored run as the version that wrote it understood it.
 *
 * @throws UsageError if the system that an earlier generator drew cannot be rebuilt
 */
export async function findStoredScenario(
  io: Parameters<typeof findScenario>[0],
  stored: StoredRun,
): Promise<Scenario> {
  const adapter = getReleaseAdapter(stored);
  const scenario =
    (await findReleasedFuzzScenario(io.directory, stored)) ??
    (await findScenario(io, stored.scenario, {
      ...adapter,
      ...stored.inputs,
      changes: stored.changes,
    }));
  if (hasEarlierGenerator(stored)) checkFirstDraw(scenario, stored);
  const adapt = ({ generate, about, ...rest }: Scenario): Scenario => ({
    ...adapter.adaptScenario(rest, stored.changes),
    ...(about && { about: (...table) => adapt(about(...table)) }),
    ...(generate && { generate: (seed, changes) => adapt(generate(seed, changes)) }),
  });
  return adapt(scenario);
}

export function loadStoredScenario(
  io: Io,
  stored: StoredRun,
  sources: RunSources,
): Promise<Scenario> {
  const { directory, ...source } = locateScenario(io, stored, sources);
  return findStoredScenario({ ...io, directory }, { ...stored, ...source });
}

async function findReleasedFuzzScenario(
  directory: string | undefined,
  stored: StoredRun,
): Promise<Scenario | undefined> {
  const { loadFuzzer } = getReleaseAdapter(stored);
  const isFuzzed = stored.scenario.startsWith(fuzzPrefix);
  const name = stored.scenario.slice(isFuzzed ? fuzzPrefix.length : 0);
  if (loadFuzzer === undefined || !(isFuzzed || isCodeFile(name))) return undefined;
  const { databases, createCustomGenerator, createScenario } = await loadFuzzer();
  if (databases.has(name)) return createScenario(name, databases.get(name)!);
  // Import only the path that `locateScenario` has checked as code.
  if (directory === undefined || !isCodeFile(name) || name !== filePath(stored.scenario))
    return undefined;
  const target = await loadCustomTarget(directory, name);
  if (!isFuzzed && !isGenerated(target)) return undefined;
  return validateUserScenario(directory, name, () =>
    mapScenario(createScenario(name, createCustomGenerator(target)), (each) => ({
      ...each,
      name: stored.scenario,
    })),
  );
}

/** A seed draws again if its run rejects a setting, and only the first draw can be repeated. */
function checkFirstDraw({ generate }: Scenario, stored: StoredRun): void {
  try {
    generate?.(stored.seed, stored.changes);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new UsageError(
      `the ${describeGeneratorChange(stored)}, and the system of seed ${stored.seed} cannot be rebuilt with its settings (${error.message})`,
    );
  }
}
