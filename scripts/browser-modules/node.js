/** The few functions of Node.js that the command line's readers call, for a browser. */

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { Buffer } from "buffer/index.js";
import { Inflate } from "pako";

export { Buffer };

/** @param {string} algorithm */
export function createHash(algorithm) {
  if (algorithm !== "sha256") throw new Error(`${algorithm} is not available in the playground`);
  const hash = sha256.create();
  return {
    update: (/** @type {Uint8Array} */ bytes) => hash.update(bytes),
    digest: () => bytesToHex(hash.digest()),
  };
}

/** @type {Record<string, () => unknown>} */
const libraries = {
  pako: () => ({ Inflate }),
  yaml: () => require("yaml"),
};

export const createRequire = () => (/** @type {string} */ name) => libraries[name]?.();
