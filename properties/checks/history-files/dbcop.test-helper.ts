type Operation = readonly [kind: "r" | "w", key: number | bigint, value: number | bigint];

/** Encodes sessions of committed transactions in dbcop's binary format. */
export function dbcopBytes(sessions: readonly (readonly (readonly Operation[])[])[]): Uint8Array {
  const bytes: number[] = [];
  const whole = (value: number | bigint): void => {
    for (let shift = 0n; shift < 64n; shift += 8n) {
      bytes.push(Number((BigInt(value) >> shift) & 255n));
    }
  };
  const text = (words: string): void => {
    whole(words.length);
    bytes.push(...Buffer.from(words));
  };
  for (const count of [0, sessions.length, 100, 10, 10]) whole(count);
  for (const words of ["a database", "2026-05-03T12:00:00Z", "2026-05-03T12:00:01Z"]) text(words);
  whole(sessions.length);
  for (const transactions of sessions) {
    whole(transactions.length);
    for (const operations of transactions) {
      whole(operations.length);
      for (const [kind, key, value] of operations) {
        bytes.push(kind === "w" ? 1 : 0);
        whole(key);
        whole(value);
        bytes.push(1);
      }
      bytes.push(1);
    }
  }
  return Uint8Array.from(bytes);
}
