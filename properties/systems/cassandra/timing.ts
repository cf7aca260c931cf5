/** How long Cassandra needs after the last fault, in µs. */

import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import type { SettingValues } from "../../contracts/guarantee.ts";
import type { Timing } from "../../contracts/timing.ts";

/** Returns the time that the nodes need to recover: a few retransmissions and several gossip rounds. */
export const computeRecoveryTime = ({ gossipInterval }: Pick<Config, "gossipInterval">): Duration =>
  (ms(1_100) + 8 * gossipInterval) as Duration;

/**
 * Returns the time that a driver without any connection needs after an outage. It gets no UP event,
 * so one attempt may time out and a whole backoff may follow. With doubling and 15% of jitter, that
 * backoff is less than 1.4 times the outage plus the first backoff.
 */
export const computeReconnectTime = (
  config: Pick<Config, "heartbeatTimeout" | "reconnectBaseDelay" | "reconnectMaxDelay">,
  outage = Number.POSITIVE_INFINITY,
): number =>
  config.heartbeatTimeout +
  Math.min(
    config.reconnectMaxDelay,
    Math.ceil(1.4 * (Math.max(0, outage) + config.reconnectBaseDelay)),
  );

/**
 * Returns the time within which unfinished batches must be replayed. The batch log is replayed
 * every 10 s.
 */
export const computeReplayTime = (config: Config): Duration =>
  (seconds(10) + computeRecoveryTime(config) + 3 * config.writeTimeout) as Duration;

/**
 * Cassandra has no failover, so `failover` is the write timeout, after which a coordinator stores a
 * hint for a silent replica.
 */
export function cassandraTiming(values: SettingValues): Partial<Timing> {
  const read = (name: keyof Config): Duration => parseDuration(values[name]!)!;
  const reconnectTime = computeReconnectTime({
    heartbeatTimeout: read("heartbeatTimeout"),
    reconnectBaseDelay: read("reconnectBaseDelay"),
    reconnectMaxDelay: read("reconnectMaxDelay"),
  });
  return {
    failover: read("writeTimeout"),
    recovery: (computeRecoveryTime({ gossipInterval: read("gossipInterval") }) +
      reconnectTime) as Duration,
  };
}
