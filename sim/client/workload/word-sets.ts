/**
 * Set-valued items, stored as space-separated words, such as a shopping cart "book pen". A client
 * reads a set before changing it. If the store returns several versions, the client writes their
 * union (DeCandia et al., SOSP 2007, §4.4).
 */

import type { Value } from "../../parts/requests/condition.ts";
import type { Done } from "../../parts/requests/operation.ts";
import { separateCommonWords } from "../../parts/text/common-words.ts";

export type SetChange =
  /** `word` defaults to the request's ID, so that every addition is unique. */
  | { readonly kind: "add"; readonly word?: string }
  | { readonly kind: "remove"; readonly word: string };

export interface SetRead {
  /** The union of all versions. */
  readonly text: string;
  /** The context of the versions read. The client's write replaces exactly these versions. */
  readonly context: string | undefined;
}

export function parseSetResponse({ value = "", siblings = [value], context }: Done): SetRead {
  const { prefix, others } = separateCommonWords(siblings.map(String));
  return { text: (prefix + [...new Set(others.flat())].join(" ")).trimEnd(), context };
}

export const splitWords = (value: Value): readonly string[] =>
  String(value)
    .split(" ")
    .filter((word) => word !== "");

export function applySetChange({ text }: SetRead, change: SetChange, defaultWord: Value): string {
  const word = change.word ?? String(defaultWord);
  const others = ` ${text} `.replaceAll(` ${word} `, " ");
  return (change.kind === "add" ? others + word : others).trim();
}
