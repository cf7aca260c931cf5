import { keyHash } from "../../sim/parts/key-hash.ts";
import { parseItemKey } from "../../sim/parts/primary-key.ts";

/** Matches a 32-digit hash and the key that follows it, up to whitespace, a comma, "=" or "+=". */
const hashedKeyPattern = /([0-9a-f]{32})([^\s,=]+?)(?=\+?[\s,=]|$)/g;

/**
 * Removes the hash prefixes from stored keys in a message, so that "put 0c2f…key-1=7" becomes "put
 * key-1=7".
 */
export const stripKeyHashes = (text: string): string =>
  text.replaceAll(hashedKeyPattern, (stored: string, hash: string, rest: string) => {
    // An index entry's key continues with its item's key, which is ignored here.
    const [partition = "", sort = ""] = rest.split("\0");
    if (keyHash(partition) !== hash) return stored;
    const hasSortKey = sort.startsWith("n") || sort.startsWith("s");
    return hasSortKey
      ? `${partition}/${parseItemKey(`${hash}${partition}\0${sort}`).sort}`
      : partition;
  });
