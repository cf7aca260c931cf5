/**
 * Which sweeps have their runs judged by way of a redis server. A sweep says so again and again: the
 * runs of one that has been killed are soon nobody's, and workers leave them.
 */

import type { Redis } from "ioredis";

export interface OpenSweep {
  /** Another each time a sweep is started. */
  readonly session: string;
  /** What tells programs apart whose runs may differ. */
  readonly program: string;
  /** For people. */
  readonly version: string;
}

const key = "quorate:sweeps";

/** Seconds for which a word is good. */
const validity = 10;

export async function announce(client: Redis, sweep: OpenSweep): Promise<void> {
  await client.zadd(key, (await now(client)) + validity, JSON.stringify(sweep));
}

export async function withdraw(client: Redis, sweep: OpenSweep): Promise<void> {
  await client.zrem(key, JSON.stringify(sweep));
}

export async function openSweeps(client: Redis): Promise<readonly OpenSweep[]> {
  const second = await now(client);
  await client.zremrangebyscore(key, "-inf", second);
  const texts = await client.zrange(key, 0, -1);
  return texts.map((text) => JSON.parse(text) as OpenSweep);
}

/** The server's clock, in seconds: machines need not agree about the time. */
const now = async (client: Redis): Promise<number> => Number((await client.time())[0]);
