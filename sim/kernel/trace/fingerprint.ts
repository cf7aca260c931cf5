/**
 * A rolling 64-bit digest, kept as two 32-bit halves. It uses only integer operations, so it is the
 * same on every JavaScript engine. It distinguishes runs but is not cryptographic.
 */
export class Fingerprint {
  private left = 0x243f6a88;
  private right = 0x85a308d3 | 0;

  /** Adds the low 32 bits of `word` to the digest. */
  add(word: number): void {
    const left = Math.imul(this.left ^ word, 0x9e3779b1);
    const right = Math.imul(this.right ^ word, 0x85ebca77);
    this.left = (left ^ (left >>> 15)) | 0;
    this.right = (((right << 13) | (right >>> 19)) + 0x27d4eb2f) | 0;
  }

  addText(text: string): void {
    this.add(text.length);
    for (let at = 0; at < text.length; at++) this.add(text.charCodeAt(at));
  }

  copy(): Fingerprint {
    const clone = new Fingerprint();
    clone.left = this.left;
    clone.right = this.right;
    return clone;
  }

  /** Returns the digest as 16 hex digits. */
  hex(): string {
    return hex8(avalanche(this.left ^ avalanche(this.right))) + hex8(avalanche(this.right));
  }
}

/** Combines fingerprints, in order, into one. A single fingerprint is returned unchanged. */
export function combineFingerprints(fingerprints: readonly string[]): string {
  if (fingerprints.length === 1) return fingerprints[0]!;
  const digest = new Fingerprint();
  for (const fingerprint of fingerprints) digest.addText(fingerprint);
  return digest.hex();
}

/** The MurmurHash3 finalizer, which makes every output bit depend on every input bit. */
export function avalanche(word: number): number {
  let mixed = Math.imul(word ^ (word >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}

const hex8 = (word: number): string => (word >>> 0).toString(16).padStart(8, "0");
