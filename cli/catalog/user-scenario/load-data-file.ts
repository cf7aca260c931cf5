/** Loads scenarios from YAML and JSON files, as in `quorate run mine.yaml`. */

import { dirname, resolve } from "node:path";
import { isPath, selectPaths } from "../../../scenarios/engine/overrides/variants.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import type { TableReader } from "../../../scenarios/scenario-file/deployment/table.ts";
import { EntryError } from "../../../scenarios/scenario-file/entry.ts";
import type { FileNote } from "../../../scenarios/scenario-file/notes.ts";
import {
  finishScenario,
  type ParseScenarioOptions,
  parseScenarioFile,
} from "../../../scenarios/scenario-file/scenario-file.ts";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { tryReadText } from "../../files/folders.ts";
import { rejectAsUsage, UsageError } from "../../process/usage-error.ts";
import type { FileTable, UserTable } from "../../tables/stored-table.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { type EditOptions, findStoredTable, selectFlags } from "../description-flags.ts";
import { readScenarioText } from "./scenario-text.ts";

export interface LoadOptions extends EditOptions {
  readonly usesFailureRates?: boolean;
  /** The other keys that the command reads, if not all. A note names the rest. */
  readonly usedKeys?: readonly string[];
  /** The content of a YAML or JSON file on another machine. No local file is read. */
  readonly text?: string | undefined;
  /** The tables that `text` refers to. */
  readonly tables?: readonly UserTable[];
  /** The tables that were read with `--parameter`, or for a path of a built-in scenario. */
  readonly fileTables?: readonly FileTable[] | undefined;
  /** Reads the table files. The result of such a load is not cached. */
  readonly readTable?: TableReader;
}

interface LoadedFile {
  readonly scenario: Scenario;
  readonly notes: readonly FileNote[];
  readonly keys: readonly string[];
  readonly options: ParseScenarioOptions;
  /** The text of the scenario file and of its table files, by absolute path. */
  readonly texts: ReadonlyMap<string, string>;
}

/** A sweep loads its scenarios for every seed, and parsing simulates the start of each case. */
const loaded = new Map<string, LoadedFile>();

/**
 * The scenario is named after the given path, so that printed commands can find it again.
 *
 * @param err receives notes about the file; worker threads have none
 * @param systems the systems that will run; notes about the others are left out
 * @throws UsageError with the file, line and column
 */
export async function loadDataFile(
  directory: string,
  path: string,
  err?: Io["err"],
  given: LoadOptions = {},
): Promise<Scenario> {
  const {
    systems,
    changes = {},
    usesFailureRates,
    usedKeys,
    text: remoteText,
    tables: remoteTables,
    fileTables,
    readTable: ownReader,
  } = given;
  const location = resolve(directory, path);
  const text = remoteText ?? readScenarioText(location, path);
  // Only the reader knows which names are controls.
  const edits = /\bcontrols\b/.test(text) ? changes : selectPaths(changes);
  const parameterized = fileTables?.filter(({ scenario }) => scenario === path) ?? [];
  const tables =
    remoteText === undefined && parameterized.length > 0 ? parameterized : remoteTables;
  const flags = selectFlags(given);
  // A request log is too large to compare.
  const key =
    !(ownReader ?? flags?.replacement) &&
    JSON.stringify([edits, flags, location, path, remoteText === undefined, tables]);
  let file = key ? loaded.get(key) : undefined;
  if (file === undefined || !isCurrent(file, location, text)) {
    const texts = new Map([[location, text]]);
    const readTable =
      remoteText === undefined && parameterized.length === 0
        ? /\btable\b/.test(text + Object.keys(edits)) &&
          (await createTableReader(dirname(location), texts, ownReader))
        : tables && ((reference: string) => findStoredTable(tables, reference));
    const options = { name: path, ...(readTable && { readTable }), ...(flags && { flags }) };
    const parsed = await parseScenarioFile(text, options, edits).catch(async (error) => {
      if (!(error instanceof EntryError)) return rejectAsUsage(error);
      const { listAllErrors } = await import("./file-errors/all-errors.ts");
      const errors = await listAllErrors(error, text, options, edits);
      throw new UsageError(
        errors.map(({ message }) => message),
        { cause: error },
      );
    });
    file = { texts, options, ...parsed };
    if (key) loaded.set(key, file);
  }
  const { scenario } = file;
  const unused = file.keys.filter((each) => isPath(each) && usedKeys?.includes(each) === false);
  const onNote = (note: string) => err?.write(`quorate: note: ${printable(note)}\n`);
  if (unused.length > 0) onNote(`${path}: this command does not use ${joinWithAnd(unused)}`);
  if (scenario.file?.failureRates && !usesFailureRates)
    onNote(`${path}: only --faults each and --faults pairs use failureRates`);
  const notes = systems ? await selectNotes(file, systems) : file.notes;
  return finishScenario({ ...file, notes }, text, { ...file.options, onNote });
}

/**
 * Returns the text of a loaded scenario file, and the parsed, masked tables that it refers to. The
 * text of a table file never leaves this module, because it can contain secrets.
 */
export function getLoadedInputs(location: string) {
  const files = [...loaded.values()].filter(({ texts }) => texts.has(location));
  const tables = files.flatMap(({ scenario }) => scenario.file?.content?.tables ?? []);
  return {
    text: files.at(-1)?.texts.get(location),
    tables: [...new Map(tables.map((each) => [each.from, each])).values()],
  };
}

async function selectNotes({ scenario, notes }: LoadedFile, systems: readonly string[]) {
  if (notes.every(({ system }) => system === undefined)) return notes;
  const { loadContenders } = await import("../../../scenarios/comparison/contenders.ts");
  const contenders = await loadContenders(scenario, systems).catch((error) => {
    // The caller reports an unknown system or level.
    if (error instanceof RangeError) return [];
    throw error;
  });
  return notes.flatMap((note) =>
    note.system === undefined
      ? [note]
      : contenders
          .filter(({ ownCase }) => ownCase?.column?.name === note.system)
          .map(({ name }) => ({ ...note, system: name })),
  );
}

const isCurrent = ({ texts }: LoadedFile, location: string, text: string): boolean =>
  texts.get(location) === text &&
  [...texts].every(([path, old]) => path === location || tryReadText(path) === old);

/** The parsers of table files take long to load, and most scenario files need none. */
async function createTableReader(
  directory: string,
  texts: Map<string, string>,
  ownReader?: TableReader,
) {
  const { readTableFrom } = await import("../../tables/read-table.ts");
  return (reference: string) => {
    try {
      return (
        ownReader?.(reference) ??
        readTableFrom(directory, reference, (path, text) => texts.set(path, text))
      );
    } catch (error) {
      throw error instanceof UsageError ? new InputError(error.message) : error;
    }
  };
}
