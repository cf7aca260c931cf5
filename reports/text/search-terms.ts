/** The search terms of the site and of `quorate list`. */

const wordPattern = /[\p{L}\p{N}]+/gu;

export const splitWords = (text: string): string[] => text.match(wordPattern) ?? [];

/** Matches a flag such as `--set` as a whole, and otherwise a word. */
export const flagOrWordPattern = /(?<![\p{L}\p{N}-])--[a-z]+(?:-[a-z]+)*|[\p{L}\p{N}]+/gu;

/** A query for a flag finds only that flag. */
export const splitQuery = (text: string): string[] => text.match(flagOrWordPattern) ?? [];

/** A flag in a text is also found by its words. */
export const splitText = (text: string): string[] =>
  splitQuery(text).flatMap((each) => (each.startsWith("--") ? [each, ...splitWords(each)] : each));

/** A question such as "why is my table throttled" must not depend on these words. */
const stopWords = new Set(
  `a about an and are at be but by can did do does for from happen happens how i if in is it its me
  my of on or should so something that the there this to too was we what when which who why will with you`.split(
    /\s+/,
  ),
);

/** Removes common endings, so that "throttled" also finds "throttling", and "retries" "retry". */
export function toTerm(word: string): string | null {
  const lower = word.toLowerCase();
  if (lower.startsWith("--")) return lower;
  if (stopWords.has(lower)) return null;
  return lower.replace(/(?<=.{3})ie[sd]$/, "y").replace(/(?<=.{3})(ing|ed|es|e|(?<!s)s)$/, "");
}
