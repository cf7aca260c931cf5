/**
 * Adjusts a Region's consistency: AWS's default behavior, added replication lag, or "calm" for test
 * suites that cannot tolerate stale reads.
 */

import { type Duration, seconds, us } from "../../sim/kernel/time.ts";
import type { FleetOptions } from "../../sim/systems/dynamodb/fleet.ts";

export interface ConsistencyOptions {
  /** The lag of replicas, and the median lag of GSIs. Defaults to the normal lag. */
  readonly lag?: Duration | undefined;
  /**
   * Makes all reads strongly consistent, updates indexes synchronously, delivers streams
   * immediately and disables throttling.
   */
  readonly calm?: boolean | undefined;
}

/**
 * Under `calm`, the HTTP servers also delete expired items promptly. Their clients cannot wait two
 * days, and simulating that time takes more than a minute.
 */
export function toServerSettings(options: ConsistencyOptions): Omit<FleetOptions, "tables"> {
  const promptTtl = { maxTtlDeletionDelay: us(1), ttlScanInterval: seconds(1) };
  return { ...toConsistencySettings(options), ...(options.calm && promptTtl) };
}

export function toConsistencySettings({
  lag,
  calm,
}: ConsistencyOptions): Omit<FleetOptions, "tables"> {
  if (calm) {
    const immediateStreams = { streamDelay: us(1), streamDelayP99: us(1) };
    // Without throttling, large items would queue on a node until the routers time out.
    const unlimitedNodes = { nodeCpuTimePerRcu: us(0), nodeCpuTimePerWcu: us(0), diskBandwidth: 0 };
    return {
      ...unlimitedNodes,
      gsiPropagationMode: "synchronous",
      admission: "none",
      ...immediateStreams,
    };
  }
  if (lag === undefined) return {};
  const [slow, max] = [(lag * 2) as Duration, (lag * 4) as Duration];
  return { applyDelay: lag, gsiDelay: lag, gsiDelayP99: slow, gsiMaxDelay: max };
}
