/** The 32-bit FNV-1a hash. Fingerprints and key placement depend on its exact results. */

export const fnvOffsetBasis = 0x811c9dc5;

/** Adds one value to a hash. The result is a signed 32-bit integer. */
export const fnvMix = (hash: number, value: number): number => Math.imul(hash ^ value, 0x01000193);

/** Hashes the UTF-16 code units of a string. Pass an earlier hash as `seed` to continue it. */
export function fnv1a(text: string, seed = fnvOffsetBasis): number {
  let hash = seed;
  for (let index = 0; index < text.length; index += 1) hash = fnvMix(hash, text.charCodeAt(index));
  return hash;
}
