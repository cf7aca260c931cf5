/** Masks the values that a table file declares as secret, wherever they have become part of a text. */

import { escapeRegExp } from "../../../sim/parts/escape-regexp.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import { sanitizeName } from "./api-shape.ts";

/** The secrets that the evaluation of a file has read. A list or object stands for all its values. */
export type Secrets = Set<unknown>;

export const listScalars = (value: unknown): readonly string[] =>
  typeof value === "object" ? Object.values(value ?? {}).flatMap(listScalars) : [`${value ?? ""}`];

/** No name is longer, and messages truncate what they quote. */
const maxMatchedLength = 1_024;

/** Masks are valid in names and are numbered by first use, so that different names stay different. */
export function createMask(secrets: Secrets): (text: string) => string {
  const patterns = [...new Set(listScalars([...secrets]))]
    .flatMap((text) => [text, JSON.stringify(text).slice(1, -1), sanitizeName(text) ?? ""])
    .filter((text) => /[\p{L}\d]/u.test(text))
    .sort((one, other) => other.length - one.length)
    .map((text) => escapeRegExp(text.slice(0, maxMatchedLength)))
    // A very short value is part of many words by chance.
    .map((text) => (text.length < 4 ? `(?<![a-z\\d])${text}(?![a-z\\d])` : text));
  if (patterns.length === 0) return (text) => text;
  const pattern = new RegExp([...new Set(patterns)].join("|"), "gi");
  const masks = new Map<string, string>();
  return (text) =>
    // A truncated quotation can end within a secret.
    text.replaceAll(/"(?:\\.|[^"\\]){0,80}\\?…/g, '"…').replaceAll(pattern, (secret) => {
      if (!masks.has(secret)) masks.set(secret, `masked-${masks.size + 1}`);
      return masks.get(secret)!;
    });
}

/** Numbers, AWS Regions and choices such as the billing mode stay, because results depend on them. */
export function maskTable(table: DescribedTable, secrets: Secrets): DescribedTable {
  if (secrets.size === 0) return table;
  const mask = createMask(secrets);
  const isChoice = (field: string, text: string) =>
    /^(?:mode|kind|projection|stream|tableClass)$/.test(field) ||
    /^[a-z]{2}(?:-[a-z]+)+-\d$/.test(text);
  return JSON.parse(JSON.stringify(table), (field, value) =>
    typeof value === "string" && !isChoice(field, value) ? mask(value) : value,
  );
}
