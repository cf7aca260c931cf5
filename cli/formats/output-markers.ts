/** Reads the parts of a folder or a page that identify it as Quorate's output. */

import { join } from "node:path";
import { overviewNavigation, renderHeaderTag } from "../../reports/layout/page-header.ts";
import { isObject, type JsonObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { readFirstLine, readQuorateJson, tryReadText } from "../files/folders.ts";

/** This file is written last, so its presence marks a complete run. */
export const completionMarker = "config.json";

export const readMarker = (folder: string) => readQuorateJson(join(folder, completionMarker));

/** Reads the first line of the folder's `results.jsonl`, if a sweep wrote it. */
export function readSweepHeader(folder: string): JsonObject | undefined {
  const head = tryParseJson(readFirstLine(join(folder, "results.jsonl")));
  return isObject(head) && head.tool === "quorate" && head.is === "sweep" ? head : undefined;
}

export const isOverviewPage = (path: string): boolean =>
  tryReadText(path)?.includes(renderHeaderTag("run").markup) === true;

export const isOverviewPlayground = (path: string): boolean =>
  tryReadText(path)?.includes(overviewNavigation.markup) === true;
