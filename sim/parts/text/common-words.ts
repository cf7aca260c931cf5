export interface CommonWords {
  /** The words with which all texts start, with a space after each. */
  readonly prefix: string;
  /** The other words of each text. */
  readonly others: readonly (readonly string[])[];
}

/**
 * Compares texts of space-separated words. The versions of a growing set differ only in their last
 * words, so splitting only those saves most of the work.
 */
export function separateCommonWords(texts: readonly string[]): CommonWords {
  const [first = ""] = texts;
  let length = first.length;
  for (const text of texts.slice(1)) {
    let equal = 0;
    while (equal < length && text.charCodeAt(equal) === first.charCodeAt(equal)) equal += 1;
    length = equal;
  }
  const prefix = first.slice(0, first.slice(0, length).lastIndexOf(" ") + 1);
  const padded = ` ${prefix}`;
  const isNew = (word: string) => word !== "" && !padded.includes(` ${word} `);
  return {
    prefix,
    others: texts.map((text) => text.slice(prefix.length).split(" ").filter(isNew)),
  };
}
