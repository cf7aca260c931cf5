/**
 * The registry entry of a sweep that is distributing runs through Redis. A sweep renews its entry
 * regularly. The entry of a killed sweep soon expires, and workers then skip its runs.
 */

import type { Redis } from "ioredis";

export interface OpenSweep {
  /** A new ID for each start of a sweep. */
  readonly session: string;
  /** A hash that distinguishes programs whose results may differ. */
  readonly program: string;
  /** The version, for messages. */
  readonly version: string;
}

const key = "quorate:sweeps";

/** The number of seconds until an entry expires. */
const ttlSeconds = 10;

/**
 * Adds or renews the sweep's entry. Entries are stored in a sorted set whose scores are their
 * expiry times.
 */
export async function announce(client: Redis, sweep: OpenSweep): Promise<void> {
  await client.zadd(key, (await readServerTime(client)) + ttlSeconds, JSON.stringify(sweep));
}

export async function withdraw(client: Redis, sweep: OpenSweep): Promise<void> {
  await client.zrem(key, JSON.stringify(sweep));
}

export async function listOpenSweeps(client: Redis): Promise<readonly OpenSweep[]> {
  const nowSeconds = await readServerTime(client);
  await client.zremrangebyscore(key, "-inf", nowSeconds);
  const texts = await client.zrange(key, 0, -1);
  return texts.map((text) => JSON.parse(text) as OpenSweep);
}

/** Returns the server's clock in seconds, so that the machines' clocks need not agree. */
const readServerTime = async (client: Redis): Promise<number> => Number((await client.time())[0]);
