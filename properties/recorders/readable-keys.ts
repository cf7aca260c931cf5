import { keyHash } from "../../sim/parts/key-hash.ts";
import { parseItemKey } from "../../sim/parts/primary-key.ts";

/** Thirty-two digits, and what they are the hash of, up to the next word or what is done to it. */
const hashed = /([0-9a-f]{32})([^\s,=]+?)(?=\+?[\s,=]|$)/g;

/** Stores order items by the hashes of their keys, and messages name them so: "put 0c2f…key-1=7" is "put key-1=7". */
export const readableKeys = (text: string): string =>
  text.replaceAll(hashed, (stored: string, hash: string, rest: string) => {
    // Entries of an index go on with the key of their item.
    const [partition = "", sort = ""] = rest.split("\0");
    if (keyHash(partition) !== hash) return stored;
    const isSorted = sort.startsWith("n") || sort.startsWith("s");
    return isSorted
      ? `${partition}/${parseItemKey(`${hash}${partition}\0${sort}`).sort}`
      : partition;
  });
