/** How long Dynamo needs after the last fault, in µs. */

import { type Duration, ms } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { Config } from "../../../sim/systems/dynamo/settings.ts";
import type { SettingValues } from "../../contracts/guarantee.ts";
import type { Timing } from "../../contracts/timing.ts";

/**
 * Recovery allows 1.1 s for two load balancer health checks. Machines then probe their peers and
 * deliver hints.
 */
export function dynamoTiming(values: SettingValues): Pick<Timing, "failover" | "recovery"> {
  const read = (name: keyof Config): Duration => parseDuration(values[name]!)!;
  return {
    failover: (read("peerProbeInterval") + read("hintDeliveryInterval")) as Duration,
    recovery: (ms(1_100) +
      read("coordinatorTimeout") +
      read("peerProbeInterval") +
      2 * read("hintDeliveryInterval")) as Duration,
  };
}

/**
 * Anti-entropy partners are chosen at random. After this time, the probability that a replica has
 * missed a given peer is about e^-14, which is below one in a million.
 */
export const computeAntiEntropyTime = ({ antiEntropyInterval }: Config, machines: number): number =>
  14 * (machines - 1) * antiEntropyInterval;

export const computeGossipTime = ({ gossipInterval }: Config, machines: number): number =>
  (10 + machines) * gossipInterval;
