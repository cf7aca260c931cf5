/**
 * Items that are sets: words in one text, such as a shopping cart with "book pen". Who changes one reads
 * it first. Where the store returns several versions, the client puts all that is in any of them
 * (DeCandia et al., SOSP 2007, §4.4).
 */

import type { Value } from "../../parts/condition.ts";
import type { Done } from "../operation.ts";

export type SetChange =
  /** Absent: the client's own number, so that no two additions are alike. */
  | { readonly kind: "add"; readonly word?: string }
  | { readonly kind: "remove"; readonly word: string };

/** What a client has read of a set. */
export interface SetRead {
  /** In any of its versions. */
  readonly words: readonly string[];
  /** Of the versions that it read: its write replaces these and no others. */
  readonly context: string | undefined;
}

export const setRead = ({ value = "", siblings = [value], context }: Done): SetRead => ({
  words: [...new Set(siblings.flatMap(wordsOf))],
  context,
});

export const wordsOf = (value: Value): readonly string[] =>
  String(value)
    .split(" ")
    .filter((word) => word !== "");

export function withChange({ words }: SetRead, change: SetChange, own: Value): string {
  const word = change.word ?? String(own);
  const others = words.filter((each) => each !== word);
  return (change.kind === "add" ? [...others, word] : others).join(" ");
}
