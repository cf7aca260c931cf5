import { type OutcomeTone, toneSymbols } from "../../../properties/outcome/outcome.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { StoredEntry } from "../../../reports/stored/stored-view.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { readFileStart } from "../../files/folders.ts";

export type StoredOutcome = Pick<StoredEntry, "verdict" | "sentence" | "outcome">;

/**
 * Reads the verdict and its one-sentence summary from the start of the file. In both results.json
 * and summary.json, these fields come first, each on its own line. A run's outcome follows them.
 */
export function readOutcome(path: string): StoredOutcome {
  const beginning = readFileStart(path);
  const readField = (name: string): unknown =>
    tryParseJson(new RegExp(`^ {2}"${name}": (".*"),?$`, "m").exec(beginning)?.[1] ?? "");
  const [verdict, sentence] = [readField("verdict"), readField("sentence")];
  const outcome = parseHeadline(beginning);
  return {
    ...(outcome && { outcome }),
    ...(isVerdict(verdict) ? { verdict } : {}),
    ...(typeof sentence === "string" ? { sentence } : {}),
  };
}

/** Parses the fields of `outcome` that precede its cases, which may extend beyond the text. */
function parseHeadline(text: string): StoredEntry["outcome"] {
  const [, fields] = /^ {2}"outcome": \{\n((?: {4}"\w+": ".*",\n)+)/m.exec(text) ?? [];
  const parsed = tryParseJson(`{${fields?.slice(0, -2)}}`);
  if (!isObject(parsed)) return undefined;
  const { label, tone, caseLabel } = parsed;
  if (typeof label !== "string" || !isTone(tone)) return undefined;
  return { label, tone, ...(typeof caseLabel === "string" && { caseLabel }) };
}

const isTone = (value: unknown): value is OutcomeTone =>
  typeof value === "string" && Object.hasOwn(toneSymbols, value);

const isVerdict = (value: unknown): value is Verdict =>
  value === "holds" || value === "broken" || value === "unknown";
