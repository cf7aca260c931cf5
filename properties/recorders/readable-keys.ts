/**
 * A stored key is the 32-digit hex hash of the partition key, the partition key and, after a
 * separator, an optional sort key: "n" and 16 hex digits for a number, or "s" and a string. The key of
 * an index entry continues with a separator and the stored key of its item.
 */

import { computeSaltedHash, readKeySalt } from "../../sim/parts/items/key-hash.ts";
import { decodeOrderedNumber } from "../../sim/parts/items/ordered-text.ts";

const hashDigits = 32;
/** A key ends with the text, or before a character that cannot continue a word. */
const keyEndPattern = /$|[^\p{L}\p{N}]/gu;
const maxKeyLength = 200;

/** The separator of a stored key's parts: U+0000, which may have been written as JSON. */
const separator = String.raw`(?:\0|\\+u0000)`;
const sortKeyPattern = new RegExp(
  String.raw`^${separator}(?:n([0-9a-f]{16})|s([^\s\0\x01\\,="]*?)(?=\+?[\s\0\x01\\,="]|$))`,
);
const baseItemPattern = new RegExp(`^${separator}(?=[0-9a-f]{${hashDigits}})`);
/** A range boundary that lies directly after a key is that key followed by U+0000 or U+0001. */
const successorPattern = new RegExp(String.raw`^(?:${separator}|\x01|\\+u0001)`);

/**
 * Rewrites the stored keys in a message as item names, so that "put 0c2f…key-1=7" becomes "put
 * key-1=7". The key of an index entry continues with its item, as in "red of key-1".
 */
export function stripKeyHashes(text: string): string {
  const start = text.search(/[0-9a-f]{32}/);
  if (start === -1) return text;
  const keyStart = start + hashDigits;
  const partition = findPartitionKey(text.slice(start, keyStart), text.slice(keyStart));
  // The hash may follow other hex digits.
  if (partition === undefined)
    return text.slice(0, start + 1) + stripKeyHashes(text.slice(start + 1));
  const rest = text.slice(keyStart + partition.length);
  const [encoded = "", number, string] = sortKeyPattern.exec(rest) ?? [];
  const sort = number === undefined ? string : decodeOrderedNumber(number);
  const name = sort === undefined ? partition : `${partition}/${sort}`;
  const following = rest.slice(encoded.length).replace(baseItemPattern, " of ");
  const readable = successorPattern.test(following) ? `just after ${name}` : name;
  return text.slice(0, start) + readable + stripKeyHashes(following.replace(successorPattern, ""));
}

/** Returns the beginning of the text that has this hash. */
function findPartitionKey(hash: string, text: string): string | undefined {
  for (const { index } of text.slice(0, maxKeyLength).matchAll(keyEndPattern)) {
    if (computeSaltedHash(text.slice(0, index), readKeySalt(hash)) === hash)
      return text.slice(0, index);
  }
  return undefined;
}
