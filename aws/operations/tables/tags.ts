/** A table's tags. A table can have at most 50. */

import { invalid, limitExceeded } from "../api-error.ts";

export type Tags = Readonly<Record<string, string>>;

interface Tag {
  readonly Key: string;
  readonly Value: string;
}

export const maxTags = 50;

/** Letters, digits, white space and _ . : / = + - @ (Developer Guide, tagging restrictions). */
const tagPattern = /^[\p{L}\p{N}\p{Z}\s_.:/=+\-@]*$/u;

export function checkTags(tags: readonly Tag[]): void {
  const keys = new Set<string>();
  for (const { Key: key, Value: value } of tags) {
    if (key.length < 1 || key.length > 128) {
      throw invalid(`Tag key must have 1 to 128 characters: ${key.slice(0, 128)}`);
    }
    if (value.length > 256) throw invalid("Tag value must have at most 256 characters");
    if (!tagPattern.test(key)) throw invalid(`The Tag Key provided is invalid, Key: ${key}`);
    if (!tagPattern.test(value))
      throw invalid(`The Tag Value provided is invalid, Value: ${value}`);
    if (key.toLowerCase().startsWith("aws:")) {
      throw invalid("System tags cannot be added/updated by requester");
    }
    if (keys.has(key)) throw invalid("Duplicate tag keys found in the request");
    keys.add(key);
  }
}

export function checkTagCount(tags: Tags): void {
  if (Object.keys(tags).length > maxTags)
    throw limitExceeded("Too many tags: a table has at most 50");
}
