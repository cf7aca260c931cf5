import { distance } from "fastest-levenshtein";

/**
 * Returns the valid name closest to `input`, or undefined if none is close. The prefix before a dot
 * may be omitted: "timeout" matches "client.timeout". A fragment matches the shortest name that
 * contains it: "hot" matches "hot-partition", and "leadr-zone" matches "leader-zone-outage".
 */
export function findNearestName(input: string, valid: readonly string[]): string | undefined {
  const lowercaseInput = input.toLowerCase();
  let best: string | undefined;
  let bestDistance = Number.POSITIVE_INFINITY;
  for (const name of valid) {
    const lowercaseName = name.toLowerCase();
    const last = lowercaseName.slice(lowercaseName.lastIndexOf(".") + 1);
    const editDistance = Math.min(
      distance(lowercaseInput, lowercaseName),
      distance(lowercaseInput, last),
    );
    if (editDistance < bestDistance && isRelated(lowercaseInput, lowercaseName, editDistance))
      [best, bestDistance] = [name, editDistance];
  }
  const maxDistance = Math.max(2, Math.floor(input.length / 3));
  return bestDistance <= maxDistance ? best : findShortestContaining(lowercaseInput, valid);
}

/**
 * True if the names are similar enough for a suggestion. Two edits turn almost any short word into
 * another. So if half of the letters must change, the names are related only if letters were
 * swapped or left out, as in "rnu" for "run" and "ls" for "list".
 */
const isRelated = (input: string, name: string, edits: number): boolean =>
  2 * edits < input.length || [...input].every((letter) => name.includes(letter));

/**
 * Returns the shortest name that contains the fragment. A prefix of a name may have one wrong
 * letter in every four.
 */
function findShortestContaining(fragment: string, valid: readonly string[]): string | undefined {
  if (fragment.length < 3) return undefined;
  const maxTypos = Math.floor(fragment.length / 4);
  const matches = valid.filter((name) => {
    const lowercaseName = name.toLowerCase();
    return (
      lowercaseName.includes(fragment) ||
      listPrefixes(lowercaseName).some((part) => distance(fragment, part) <= maxTypos)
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

/**
 * Formats names as "a, b or c". For more than eight names, gives only the count and one example.
 */
export function oneOf(names: readonly string[]): string {
  if (names.length === 0) return "nothing, because none are defined";
  if (names.length > 8) return `one of ${names.length} names, such as ${names[0]}`;
  if (names.length === 1) return names[0]!;
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}
