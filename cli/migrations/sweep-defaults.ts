/**
 * Writes out the old defaults in the commands that rerun a sweep of a release up to 0.10.0. A sweep
 * does not store its scenarios, so they are read from the working directory.
 */

import { findScenario } from "../catalog/catalog.ts";
import type { LoadOptions } from "../catalog/user-scenario/load-data-file.ts";
import { filePath, isCodeFile } from "../catalog/user-scenario/path.ts";
import { listPlanVariants, type PlanVariant, type SweepPlan } from "../formats/sweep-plan.ts";
import { resolveChanges } from "../options/settings.ts";
import { applyVariant } from "../options/vary.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { isWrittenBefore, type Versioned } from "./releases.ts";
import { migrateRunFile } from "./run-files.ts";

type Sources = Pick<Io, "scenarios" | "directory">;
type Options = SweepPlan["manner"];

export async function migrateSweepDefaults<Head extends SweepPlan & Versioned>(
  { scenarios, directory }: Sources,
  head: Head,
): Promise<Head> {
  if (!isWrittenBefore(head, "0.11.0")) return head;
  const variants = listPlanVariants(head);
  const points = [];
  for (const scenario of head.scenarios)
    for (const variant of variants) {
      const options = await findOptions({ scenarios, directory }, head, scenario, variant).catch(
        ignoreInputError,
      );
      const { values = {}, baseline } = variant ?? {};
      if (options) points.push({ scenario, values, ...(baseline && { baseline }), ...options });
    }
  const [added, ...others] = new Set(points.map(({ added }) => JSON.stringify(added)));
  const isUniform =
    points.length === head.scenarios.length * variants.length && others.length === 0;
  return {
    ...head,
    rerun: {
      points: points.map(({ added: _, ...point }) => point),
      ...(isUniform && added && { shared: addOptions(head, JSON.parse(added)) }),
      version: head.version,
    },
  };
}

/** The file may be missing, or have input that is now an error. */
function ignoreInputError(error: unknown): undefined {
  if (!(error instanceof UsageError || error instanceof RangeError)) throw error;
}

/** Returns the options of a point's runs, and those among them that the migration added. */
async function findOptions(
  sources: Sources,
  { version, manner }: SweepPlan & Versioned,
  scenario: string,
  variant: PlanVariant | undefined,
) {
  // Stored data never loads code.
  if (isCodeFile(filePath(scenario))) return undefined;
  const cell = variant?.cell;
  // A cell's text already has the shared options.
  const given: Options = cell ? { changes: {} } : applyVariant(manner, variant);
  const { fileTables } = manner;
  const tables =
    cell && /^table: \{"file":/m.test(cell.text)
      ? await listTables(sources, scenario, manner)
      : undefined;
  const run = migrateRunFile({ ...given, version, scenario, cases: [] });
  // Every sweep loads this module, and few need the parser of scenario files for it.
  const { migrateDefaults } = await import("./run-defaults.ts");
  const { stored } = await migrateDefaults(cell ? { ...run, scenario: cell.file } : run, load);
  const options = { changes: stored.changes, ...(stored.load && { load: stored.load }) };
  return {
    options: { ...given, ...options },
    added: { changes: omit(options.changes, given.changes), load: omit(options.load, given.load) },
  };

  async function load(edits: LoadOptions & Pick<Options, "changes">) {
    const { changes } = edits;
    const loaded = await (cell
      ? findScenario(sources, cell.file, { changes, text: cell.text, ...(tables && { tables }) })
      : findScenario(sources, scenario, { ...edits, fileTables }));
    return { scenario: loaded, changes: resolveChanges(changes, loaded) };
  }
}

async function listTables(sources: Sources, scenario: string, options: Options) {
  const { table, changes, fileTables } = options;
  if (table) return [table];
  return (await findScenario(sources, scenario, { changes, fileTables })).file?.content?.tables;
}

const omit = (all: object = {}, known: object = {}) =>
  Object.fromEntries(Object.entries(all).filter(([name, value]) => Object(known)[name] !== value));

/** Returns undefined if the sweep varies one of the added values. */
function addOptions({ manner, vary = {} }: SweepPlan, added: Options): Options | undefined {
  if (Object.keys(added.changes).some((name) => name in vary)) return undefined;
  return {
    ...manner,
    changes: { ...manner.changes, ...added.changes },
    load: { ...manner.load, ...added.load },
  };
}
