/** Converts the `config.json` and the shrunk files of earlier releases. */

import { noImpact, warnIgnored } from "../../scenarios/inputs/tables/notes.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { UserTable } from "../tables/stored-table.ts";
import { createInputMigration, hasRegionIds } from "./region-names.ts";
import { isWrittenBefore, type Versioned, withReleaseCommit } from "./releases.ts";
import {
  createCaseMigration,
  hasOldNames,
  migrateCheckName,
  migrateScenarioName,
  migrateScenarioText,
} from "./stored-names.ts";
import { findOldStart } from "./table-start.ts";

interface StoredFile extends Versioned {
  readonly scenario: string;
  readonly table?: UserTable;
  readonly load?: WorkloadFlagValues;
  readonly changes?: Readonly<Record<string, string>>;
  readonly inputs?: { readonly text?: string };
}

interface StoredRun extends StoredFile {
  readonly cases: readonly { readonly name: string }[];
}

interface StoredShrunkRun extends StoredFile {
  readonly case: string;
  readonly breaks: { readonly property: string };
  readonly timeline?: readonly string[];
  readonly operations: readonly { readonly says?: string }[];
  readonly faults: readonly { readonly says: string }[];
}

export function migrateRunFile<Run extends StoredRun>(stored: Run): Run {
  const run = migrateRegions(stored);
  if (!hasOldNames(run)) return run;
  const migrateCase = createCaseMigration(run);
  return {
    ...migrateSharedFields(run),
    cases: run.cases.map((each) => ({ ...each, name: migrateCase(each.name) })),
  };
}

export function migrateShrunkFile<File extends StoredShrunkRun>(stored: File): File {
  const file = migrateRegions(stored);
  if (!hasOldNames(file)) return withReleaseCommit(file);
  const { scenario, breaks, faults, operations } = file;
  return {
    ...migrateSharedFields(file),
    case: createCaseMigration(file)(file.case),
    breaks: { ...breaks, property: migrateCheckName(scenario, breaks.property) },
    // Releases up to 0.2.0 stored no timeline.
    timeline: file.timeline ?? [...faults, ...operations].flatMap(({ says }) => says ?? []),
  };
}

function migrateRegions<File extends StoredFile>(file: File): File {
  if (!hasRegionIds(file)) return file;
  const { changes, inputs } = file;
  const migrate = createInputMigration(inputs?.text, changes);
  return {
    ...file,
    ...(changes && { changes: migrate(changes) }),
    ...(inputs?.text && { inputs: { ...inputs, text: migrate(inputs.text) } }),
  };
}

const migrateSharedFields = <File extends StoredFile>(file: File): File => ({
  ...withReleaseCommit(file),
  scenario: migrateScenarioName(file, file.scenario),
  changes: Object.fromEntries(
    Object.entries(file.changes ?? {}).map((change) => change.map(migrateScenarioText)),
  ),
  ...(file.inputs?.text && {
    inputs: { ...file.inputs, text: migrateScenarioText(file.inputs.text) },
  }),
  ...writeOutStart(file),
  ...(file.version === "0.1.0" && { hasStateFingerprint: true }),
  ...(file.table && isWrittenBefore(file, "0.4.0") && { table: restoreWarnings(file.table) }),
});

function writeOutStart({ scenario, table, load }: StoredFile) {
  const start = scenario === "my-table" && findOldStart(table?.described ?? {}, load);
  return start && { load: { ...load, start } };
}

/** Releases up to 0.3.0 stored only the sentences, and warned about those with this wording. */
const storedWarning = /^Ignored .*(?:auto scaling|resource|module|\.tf)|legacy global table/;

function restoreWarnings({ described: table, ...source }: UserTable): UserTable {
  const noteDetails = (table.notes ?? [])
    .filter((sentence) => storedWarning.test(sentence))
    .map((sentence) => warnIgnored(source.from, sentence, noImpact));
  return { ...source, described: { noteDetails, ...table } };
}
