/**
 * Recognizes output by its content, for folders of releases that kept no record. A copy or an edit
 * looks the same, so this allows only replacing a file of the same name, never a removal.
 */

import { basename, dirname } from "node:path";
import { overviewNavigation, renderHeaderTag } from "../../reports/layout/page-header.ts";
import { isObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { readFileStart, readQuorateJson, tryReadText } from "../files/folders.ts";
import { isOverviewPage, readMarker, readSweepHeader } from "../formats/output-markers.ts";

type Recognizer = (path: string) => boolean;

const startsWith =
  (pattern: RegExp): Recognizer =>
  (path) =>
    pattern.test(readFileStart(path).replace(/^\uFEFF/, ""));

const contains =
  (...markers: readonly string[]): Recognizer =>
  (path) => {
    const text = tryReadText(path) ?? "";
    return markers.some((marker) => text.includes(marker));
  };

const isSummaryWith =
  (field: string): Recognizer =>
  (path) => {
    const value = tryParseJson(tryReadText(path) ?? "");
    return isObject(value) && field in value && "runs" in value;
  };

/** The results and the report of a run have its fingerprint, and those of a comparison its command. */
function describesMarker(path: string): boolean {
  const { fingerprint, comparison } = readMarker(dirname(path)) ?? {};
  if (comparison !== undefined) return contains("quorate compare")(path);
  return typeof fingerprint === "string" && contains(fingerprint)(path);
}

/** The results have the text of each cell. Its file adds the seed, and moves the table's path. */
function isMatrixCell(path: string): boolean {
  const { matrix } = readSweepHeader(dirname(dirname(path))) ?? {};
  const cells = isObject(matrix) && Array.isArray(matrix.cells) ? matrix.cells : [];
  const strip = (text: unknown) =>
    String(text).replaceAll(/^seed: \d+\n|^table: \{"file":"(?:[^"\\]|\\.)*"/gm, "");
  const own = strip(tryReadText(path));
  return cells.some((cell) => isObject(cell) && strip(cell.text) === own);
}

const siteNavigationTag = '<nav class="site-nav" aria-label="Site">';

const recognizers: readonly (readonly [name: RegExp, Recognizer])[] = [
  [/^config\.json$/, (path) => Object(readQuorateJson(path) ?? { is: "other" }).is === undefined],
  [/^(report\.html|results\.json)$/, describesMarker],
  [/^history\.jsonl$/, startsWith(/^\{"case":.*"index":/)],
  [/^history\.txt$/, startsWith(/^# .*: time in s, /)],
  [/^trace\.jsonl$/, startsWith(/^\{"records":\d+,"shown":/)],
  [/^trace\.bin$/, startsWith(/^\{"tool":"quorate","cases":/)],
  [/^overview\.html$/, isOverviewPage],
  [/^playground\.html$/, contains(overviewNavigation.markup, siteNavigationTag)],
  [/^results\.jsonl$/, (path) => readSweepHeader(dirname(path)) !== undefined],
  [/^summary\.json$/, isSummaryWith("planned")],
  [/^timing\.json$/, isSummaryWith("seconds")],
  [/^sweep\.html$/, contains(renderHeaderTag("sweep").markup)],
  [/^runs\.csv$/, startsWith(/^scenario,.*,lowerBounds\b/)],
  [/^parsed-table\.json$/, (path) => readSweepHeader(dirname(dirname(path)))?.matrix !== undefined],
  [/\.yaml$/, isMatrixCell],
  [/\.json$/, (path) => readQuorateJson(path)?.is === "scenario"],
  [/\.html$/, contains(siteNavigationTag, renderHeaderTag("stored").markup)],
];

export const looksLikeOutput = (path: string): boolean =>
  recognizers.find(([name]) => name.test(basename(path)))?.[1](path) === true;
