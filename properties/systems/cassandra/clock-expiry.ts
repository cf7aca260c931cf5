import { boundClockSkew } from "../../checks/exemptions/reordered-writes.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { getTracker } from "./tracking/cluster-tracker.ts";

/**
 * A node whose clock is ahead by a request timeout drops every request from its peers. This applies
 * only if clock faults were large enough for that and a message has in fact expired.
 */
export function explainClockExpiry({ world, faults, marks }: RunConditions): string | undefined {
  const { writeTimeout, readTimeout } = getTracker(world).setup.config;
  // The other half of the timeout allows for the network delay.
  const isSkewed = 2 * boundClockSkew(faults) > Math.min(writeTimeout, readTimeout);
  return isSkewed && marks.has("message-expired")
    ? "with internode_timeout, replicas drop requests while clocks differ by the request timeout"
    : undefined;
}
