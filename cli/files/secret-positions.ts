/**
 * A workload file has the real names of a masked table. A run stores where they are in that file, so
 * that a replay selects the same requests without the table's secrets.
 */

import { readTextChunks } from "./text-file.ts";

/** The start and end of each secret in the file's text. A secret that does not occur has 0 and 0. */
export type SecretPositions = readonly (readonly number[])[];

/** `positions` is complete once all of the text has passed through `watch`. */
export function locateSecrets(secrets: readonly string[]) {
  const positions = secrets.map(() => [0, 0]);
  const overlap = Math.max(1, ...secrets.map(({ length }) => length));
  function* watch(chunks: Iterable<string>): Generator<string> {
    let [text, end] = ["", 0];
    for (const chunk of chunks) {
      text = text.slice(-overlap) + chunk;
      end += chunk.length;
      for (const [index, secret] of secrets.entries()) {
        if (secret === "" || positions[index]![1]! > 0 || !text.includes(secret)) continue;
        const start = end - text.length + text.indexOf(secret);
        positions[index] = [start, start + secret.length];
      }
      yield chunk;
    }
  }
  return { positions, watch };
}

export function readSecrets(path: string, positions: SecretPositions): readonly string[] {
  return positions.map(([start = 0, end = 0]) => {
    let [secret, offset] = ["", 0];
    for (const chunk of readTextChunks(path)) {
      if (offset >= end) break;
      secret += chunk.slice(Math.max(0, start - offset), end - offset);
      offset += chunk.length;
    }
    return secret;
  });
}
