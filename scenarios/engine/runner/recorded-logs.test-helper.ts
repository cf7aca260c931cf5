/** Generates realistic request logs deterministically. */

interface GeneratedRequest {
  readonly second: number;
  readonly write: boolean;
  readonly key: number;
  readonly bytes: number;
  readonly client: number;
}

/** Generates `count` requests. Keys near 0 are requested far more often than the others. */
function requests(count: number, perSecond: number, seed: number): readonly GeneratedRequest[] {
  let state = seed;
  const next = (): number => {
    // The generator from Numerical Recipes is random enough to resemble traffic.
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 0x1_0000_0000;
  };
  return Array.from({ length: count }, (_, index) => ({
    second: index / perSecond,
    write: next() < 0.2,
    key: Math.floor(next() * next() * next() * 300),
    bytes: 200 + Math.floor(next() * 3_000),
    client: Math.floor(next() * 5),
  }));
}

/**
 * The format of Twitter's cache traces (OSDI 2020): seven columns, no header, and times in whole
 * seconds.
 */
export const twitterLog = (): string[] =>
  requests(600, 150, 1).map(({ second, write, key, bytes, client }) => {
    const verb = write ? "set" : "get";
    return `${Math.floor(second)},user-${key},${`user-${key}`.length},${bytes},${client},${verb},0`;
  });

/** A CSV log with a header, a custom column order, and times in milliseconds. */
export const csvLog = (): string[] => [
  "key,operation,time_ms,bytes",
  ...requests(600, 200, 2).map(({ second, write, key, bytes }) => {
    return `order-${key},${write ? "PutItem" : "GetItem"},${Math.round(second * 1_000)},${bytes}`;
  }),
];

/** JSON objects with ISO timestamps, in bursts of ten. */
export const jsonLog = (): string[] =>
  requests(500, 100, 3).map(({ second, write, key, bytes, client }) => {
    const at = new Date(1_767_225_600_000 + Math.floor(second * 10) * 100).toISOString();
    const op = write ? "update" : "read";
    return JSON.stringify({ at, op, pk: `session-${key}`, size: bytes, user: `u${client}` });
  });
