/**
 * The ID of a zone, machine or role spells "us-east-1" as "us_east_1", and a Region's clients have it
 * twice. IDs seed random streams and appear in stored files, so only what users read and type differs.
 */

/** The names that differ from their IDs, by ID. */
export type DisplayNames = Readonly<Record<string, string>>;

/** A zone's Region ends at the first hyphen of its ID, so the Region's ID has none. */
export const toRegionId = (region: string): string => region.replaceAll("-", "_");

/** @param regions the zones of each Region, by its name as the user wrote it */
export function toDisplayName(id: string, regions: Readonly<Record<string, unknown>> = {}): string {
  const findRegion = (word: string | undefined) =>
    Object.keys(regions).find((region) => toRegionId(region) === word);
  const words = id.split("-");
  if (/^clients?-/.test(id) && words.length > 3 && words[1] === words[2] && findRegion(words[1]))
    words.splice(1, 1);
  return words.map((word) => findRegion(word) ?? word).join("-");
}

/** Replaces each whole ID in a text about these cases. */
export function applyDisplayNames(
  text: string,
  cases: readonly { readonly displayNames?: DisplayNames }[],
): string {
  const tables = cases.flatMap(({ displayNames }) => (displayNames ? [displayNames] : []));
  if (tables.length === 0) return text;
  return text.replaceAll(
    // In JSON, an ID can directly follow an escape sequence.
    /(\\u[\da-f]{4}|\\n|(?<![\w-]))([a-z\d]*[-_][\w-]*)/gi,
    (_, prefix: string, word: string) =>
      prefix + (tables.find((table) => Object.hasOwn(table, word))?.[word] ?? word),
  );
}
