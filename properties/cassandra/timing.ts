/** How long Cassandra needs after the last fault, in µs. */

import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import type { Config } from "../../sim/systems/cassandra/settings.ts";
import type { SettingValues } from "../guarantee.ts";
import type { Timing } from "../timing.ts";

/** Drivers need two health checks to reconnect, and nodes need several gossip rounds. */
export const computeRecoveryTime = ({ gossipEvery }: Pick<Config, "gossipEvery">): Duration =>
  (ms(1_100) + 8 * gossipEvery) as Duration;

/** The batch log is replayed every 10 s. */
export const computeReplayTime = (config: Config): Duration =>
  (seconds(10) + computeRecoveryTime(config) + 3 * config.writeTimeout) as Duration;

/** There is no failover: a coordinator routes around a replica when its write times out. */
export const cassandraTiming = ({ writeTimeout, gossipEvery }: SettingValues): Partial<Timing> => ({
  failover: parseDuration(writeTimeout!)!,
  recovery: computeRecoveryTime({ gossipEvery: parseDuration(gossipEvery!)! }),
});
