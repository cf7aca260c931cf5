/**
 * Returns the Zobrist key of set member `index`. A set's hash is the XOR of its members' keys, so
 * adding or removing one takes constant time (Zobrist 1970). Instead of a table of random numbers,
 * it uses the MurmurHash3 finalizer, which is a bijection, is the same on every machine and needs
 * no storage.
 */
export function zobrist(index: number): number {
  let bits = (index + 0x9e3779b9) | 0;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return bits ^ (bits >>> 16);
}
