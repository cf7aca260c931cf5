import { createHash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Comparison } from "../../../properties/comparison-result.ts";
import { tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { filePath, isDataFile, isFile } from "../../catalog/user-scenario/path.ts";
import type { Io } from "../../io.ts";
import { withFolderWriteError } from "../../run-store/store.ts";
import { openJournalOf } from "../sweep/journal.ts";
import { hashProgram, listScenarioTexts } from "../sweep/program-hash.ts";
import type { CompareRequest } from "./request.ts";

/**
 * The name of the journal identifies all inputs. It needs no lock, because processes that share it
 * write the same lines, and the reader stops at the first seed that is out of order.
 */
export async function openComparisonJournal(io: Io, request: CompareRequest, folder: string) {
  const { name, flags, load, faults, seeds } = request.input;
  const files = isFile(name) ? [resolve(io.directory, filePath(name))] : [];
  const texts = isDataFile(name) && (await listScenarioTexts(io.directory, name));
  const inputs = [
    request.replayWords,
    load,
    faults,
    seeds,
    texts,
    hashProgram(io.scenarios, files),
  ];
  const hash = createHash("sha256").update(JSON.stringify(inputs)).digest("hex").slice(0, 16);
  // The default folder has a new name on each invocation.
  const parent = flags.out === undefined ? dirname(folder) : folder;
  let nextSeed = request.seed;
  return withFolderWriteError(io, parent, () => {
    mkdirSync(parent, { recursive: true });
    const header = JSON.stringify({ tool: "quorate", is: "journal", hash });
    return openJournalOf(join(parent, `journal-${hash}.jsonl`), header, (text) => {
      const line = tryParseJson(text) as Comparison | undefined;
      return line?.seed === nextSeed++ ? line : undefined;
    });
  });
}
