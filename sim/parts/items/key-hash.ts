/**
 * The hash function for partition keys. DynamoDB's is not published (USENIX ATC '22, §3, says only
 * "internal hash"). This is MurmurHash3_x86_128 with seed 0 over UTF-8. It is exact on every
 * JavaScript engine because it needs only 32-bit multiplication (Math.imul).
 */

import { memoizeRecent } from "../collections/recent-map.ts";
import { encodeUtf8 } from "./utf8.ts";

const c1 = 0x239b961b;
const c2 = 0xab0e9789;
const c3 = 0x38b34ae5;
const c4 = 0xa1e38b93;

/**
 * Returns the hash of a partition key as 32 hex digits. String order matches the order of the hash
 * space.
 */
export const keyHash = (key: string): string => murmur128(encodeUtf8(key), 0);

/**
 * Each salt gives an independent placement. A salted hash ends with a marker and its salt, so
 * that a stored key can be verified, and its index keys derived, without knowing the deployment.
 */
export const computeSaltedHash = (key: string, salt: string): string =>
  salt === "" ? keyHash(key) : keyHash(salt + key).slice(0, 13) + saltMarker + salt;

const saltMarker = "000000000000";
/** No salt has this value, because the unsalted hash of the empty key is all zeros. */
const zeroSalt = "0000000";

/** Turns a random 32-bit word into a salt of seven hex digits. */
export const toKeySalt = (word: number): string => hex(word & 0x0fff_ffff || 1).slice(1);

/** Returns the salt of a hash or stored key, or "" if it has none. */
export const readKeySalt = (hash: string): string =>
  hash.startsWith(saltMarker, 13) && !hash.startsWith(zeroSalt, 25) ? hash.slice(25, 32) : "";

/** Caches the results for recent keys. Only the latest salts are kept, to bound memory. */
export function memoizeBySalt(capacity: number, compute: (key: string, salt: string) => string) {
  const createCache = (salt: string) => memoizeRecent(capacity, (key) => compute(key, salt));
  const [unsalted, getCache] = [createCache(""), memoizeRecent(2, createCache)];
  return (key: string, salt = ""): string => (salt === "" ? unsalted : getCache(salt))(key);
}

export const getCachedKeyHash = memoizeBySalt(1 << 16, computeSaltedHash);

/** True for the given fraction of all keys, and always the same for one key. */
export const isKeyInSample = (key: string, fraction: number): boolean =>
  Number.parseInt(keyHash(key).slice(0, 8), 16) < fraction * 0x1_0000_0000;

/**
 * Returns the MurmurHash3_x86_128 of the bytes (each 0 to 255) as four hex words, first word first.
 */
export function murmur128(bytes: readonly number[], seed: number): string {
  let h1 = seed | 0;
  let h2 = h1;
  let h3 = h1;
  let h4 = h1;
  const { length } = bytes;
  const blocks = length & ~15;
  for (let at = 0; at < blocks; at += 16) {
    h1 ^= scramble(readWord(bytes, at), c1, 15, c2);
    h1 = (Math.imul(rotate(h1, 19) + h2, 5) + 0x561ccd1b) | 0;
    h2 ^= scramble(readWord(bytes, at + 4), c2, 16, c3);
    h2 = (Math.imul(rotate(h2, 17) + h3, 5) + 0x0bcaa747) | 0;
    h3 ^= scramble(readWord(bytes, at + 8), c3, 17, c4);
    h3 = (Math.imul(rotate(h3, 15) + h4, 5) + 0x96cd1c35) | 0;
    h4 ^= scramble(readWord(bytes, at + 12), c4, 18, c1);
    h4 = (Math.imul(rotate(h4, 13) + h1, 5) + 0x32ac3b17) | 0;
  }
  // A zero word scrambles to zero, so a short tail needs no special case.
  h1 ^= scramble(readWord(bytes, blocks), c1, 15, c2) ^ length;
  h2 ^= scramble(readWord(bytes, blocks + 4), c2, 16, c3) ^ length;
  h3 ^= scramble(readWord(bytes, blocks + 8), c3, 17, c4) ^ length;
  h4 ^= scramble(readWord(bytes, blocks + 12), c4, 18, c1) ^ length;
  return finish(h1, h2, h3, h4);
}

function finish(h1: number, h2: number, h3: number, h4: number): string {
  const sum = (h1 + h2 + h3 + h4) | 0;
  const m1 = avalanche(sum);
  const m2 = avalanche(h2 + sum);
  const m3 = avalanche(h3 + sum);
  const m4 = avalanche(h4 + sum);
  const all = m1 + m2 + m3 + m4;
  return hex(all) + hex(m2 + all) + hex(m3 + all) + hex(m4 + all);
}

const rotate = (word: number, by: number): number => (word << by) | (word >>> (32 - by));

const scramble = (word: number, first: number, by: number, second: number): number =>
  Math.imul(rotate(Math.imul(word, first), by), second);

/** Reads a little-endian 32-bit word. Missing bytes are 0. */
const readWord = (bytes: readonly number[], at: number): number => {
  const { length } = bytes;
  if (at + 3 < length) {
    return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
  }
  let partialWord = 0;
  for (let index = length - 1; index >= at; index -= 1)
    partialWord = (partialWord << 8) | bytes[index]!;
  return partialWord;
};

/** Makes every output bit depend on every input bit. */
function avalanche(word: number): number {
  let mixed = word | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) | 0;
}

const hexByByte = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

const hex = (word: number): string =>
  hexByByte[(word >>> 24) & 255]! +
  hexByByte[(word >>> 16) & 255]! +
  hexByByte[(word >>> 8) & 255]! +
  hexByByte[word & 255]!;
