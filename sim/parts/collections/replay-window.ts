/**
 * Detects duplicate messages in constant space per sender, using the highest sequence number seen
 * and a 32-bit bitmap of recent numbers. Older messages are treated as duplicates. This is the
 * IPsec anti-replay window (RFC 4303, §3.4.3), used here in place of TCP's duplicate suppression.
 */

export interface ReplayWindow {
  /**
   * For each sender, the highest sequence number and a bitmap of the numbers seen. Bit 0 is the
   * highest number.
   */
  seen: Map<string, { highest: number; bits: number }>;
}

export const emptyWindow = (): ReplayWindow => ({ seen: new Map() });

const width = 32;

/**
 * Records a message from `sender`. Returns false if it was already seen or is older than the
 * window.
 */
export function admitOnce(window: ReplayWindow, sender: string, sequence: number): boolean {
  const entry = window.seen.get(sender);
  if (entry === undefined) {
    window.seen.set(sender, { highest: sequence, bits: 1 });
    return true;
  }
  const age = entry.highest - sequence;
  if (age < 0) {
    entry.bits = -age >= width ? 1 : (entry.bits << -age) | 1;
    entry.highest = sequence;
    return true;
  }
  if (age >= width || (entry.bits & (1 << age)) !== 0) return false;
  entry.bits |= 1 << age;
  return true;
}
