import { distance } from "fastest-levenshtein";
import { listSynonyms, normalizeTerm } from "./synonyms.ts";

const removePrefix = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

/** Returns the valid name that is another spelling or a synonym of `input`. */
export const findSynonym = (input: string, valid: readonly string[]): string | undefined =>
  [normalizeTerm(input), ...listSynonyms(input)].flatMap((term) => [
    ...valid.filter((name) => normalizeTerm(name) === term),
    ...valid.filter((name) => normalizeTerm(removePrefix(name)) === term),
  ])[0];

/**
 * Returns the valid name closest to `input` in meaning or spelling, or undefined if none is close.
 * The prefix before a dot may be omitted: "timeout" matches "client.timeout". A fragment matches the
 * shortest name that contains it: "hot" matches "hot-partition".
 */
export function findNearestName(input: string, valid: readonly string[]): string | undefined {
  const synonym = valid.includes(input) ? input : findSynonym(input, valid);
  if (synonym !== undefined) return synonym;
  const simplify = (name: string) => name.toLowerCase().replace(/^-+/, "");
  const word = simplify(input);
  let best: string | undefined;
  // A word of the vocabulary is not a misspelling.
  let bestDistance = listSynonyms(input).length > 0 ? 0 : Number.POSITIVE_INFINITY;
  for (const name of valid) {
    for (const form of [name, removePrefix(name)].map(simplify)) {
      const edits = distance(word, form);
      if (edits < bestDistance && isMisspelling(word, form, edits))
        [best, bestDistance] = [name, edits];
    }
  }
  return best ?? findShortestContaining(word, valid) ?? findShortestWithWords(input, valid);
}

const splitWords = (name: string): readonly string[] =>
  name.split(/[^a-zA-Z\d]+|(?<![A-Z])(?=[A-Z])/).map((word) => word.toLowerCase());

/** Matches several words in any order: "p99Write" matches "writeLatencyP99". */
function findShortestWithWords(input: string, valid: readonly string[]): string | undefined {
  const words = splitWords(input);
  if (words.length < 2) return undefined;
  return valid
    .filter((name) => words.every((word) => splitWords(name).includes(word)))
    .sort((one, other) => one.length - other.length)[0];
}

/**
 * Two edits turn almost any short word into another, so they count only if letters were swapped or
 * left out, as in "rnu" for "run" and "ls" for "list".
 */
const isMisspelling = (word: string, name: string, edits: number): boolean =>
  edits <= Math.max(Math.min(2, word.length / 3), word.length / 4) ||
  (edits <= 2 &&
    edits <= word.length &&
    (edits === 1 || word[0] === name[0] || word.length === name.length) &&
    [...word].every((letter) => name.includes(letter)));

/**
 * Returns the shortest name in which a word starts with the fragment. A prefix of a name may have
 * one wrong letter in every five.
 */
function findShortestContaining(fragment: string, valid: readonly string[]): string | undefined {
  if (fragment.length < 3) return undefined;
  const maxTypos = Math.floor(fragment.length / 5);
  const matches = valid.filter((name) => {
    const lowercaseName = name.toLowerCase();
    return (
      [...name.matchAll(/\b\w|[A-Z]|(?<=_)./g)].some(({ index }) =>
        lowercaseName.startsWith(fragment, index),
      ) || listPrefixes(lowercaseName).some((part) => distance(fragment, part) <= maxTypos)
    );
  });
  return matches.sort((one, other) => one.length - other.length)[0];
}

/** For "leader-zone-outage", returns "leader", "leader-zone" and "leader-zone-outage". */
const listPrefixes = (name: string): readonly string[] =>
  name.split("-").map((_, last, words) => words.slice(0, last + 1).join("-"));

/**
 * Returns the end of an error about an unknown name: `: did you mean run?`, or `: expected list,
 * run or replay` if no name is close.
 */
export const didYouMean = (input: string, valid: readonly string[]): string =>
  `: ${suggestName(input, valid)}`;

/** Like `didYouMean`, without the colon. */
export function suggestName(input: string, valid: readonly string[]): string {
  const name = findNearestName(input, valid);
  return name === undefined ? `expected ${oneOf(valid)}` : `did you mean ${name}?`;
}

/** A clause for an error message: `the nearest is "crash"`, or the valid names if none is close. */
export function suggestNearest(input: string, valid: readonly string[]): string {
  const name = findNearestName(input, valid);
  return name === undefined ? `expected ${oneOf(valid)}` : `the nearest is "${name}"`;
}

/**
 * Returns the text to append to a list of all valid names: `; the nearest is java`, or an empty
 * string if no name is close.
 */
export function nearestSuffix(input: string, valid: readonly string[]): string {
  const name = findNearestName(input, valid);
  return name === undefined ? "" : `; the nearest is ${name}`;
}

/** Formats names as "a, b or c". For more than 39 names, gives the count and the first eight. */
export function oneOf(names: readonly string[]): string {
  if (names.length === 0) return "nothing, because none are defined";
  if (names.length > 39)
    return `one of ${names.length} names, such as ${names.slice(0, 8).join(", ")}`;
  if (names.length === 1) return names[0]!;
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}
