/** How long Cassandra needs after the last fault, in µs. */

import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import type { Config } from "../../sim/systems/cassandra/settings.ts";
import type { SettingValues } from "../guarantee.ts";
import type { Timing } from "../timing.ts";

/**
 * Returns the time that the cluster needs to recover. Drivers need two health checks (1.1 s) to
 * reconnect, and nodes need several gossip rounds.
 */
export const computeRecoveryTime = ({ gossipEvery }: Pick<Config, "gossipEvery">): Duration =>
  (ms(1_100) + 8 * gossipEvery) as Duration;

/**
 * Returns the time within which unfinished batches must be replayed. The batch log is replayed
 * every 10 s.
 */
export const computeReplayTime = (config: Config): Duration =>
  (seconds(10) + computeRecoveryTime(config) + 3 * config.writeTimeout) as Duration;

/**
 * Cassandra has no failover, so `failover` is the write timeout, after which a coordinator routes
 * around a replica.
 */
export const cassandraTiming = ({ writeTimeout, gossipEvery }: SettingValues): Partial<Timing> => ({
  failover: parseDuration(writeTimeout!)!,
  recovery: computeRecoveryTime({ gossipEvery: parseDuration(gossipEvery!)! }),
});
