/** The timeouts of a driver or router. The defaults are those of the Node.js driver. */

import { ms, seconds } from "../../../kernel/time.ts";
import { duration } from "../../../parts/settings/setting.ts";

/** minHeartbeatFrequencyMS: how often a driver that needs a server checks the unknown members. */
export const monitorInterval = ms(500);

export const driverSettings = {
  serverSelectionTimeout: duration({
    default: seconds(30),
    native: "serverSelectionTimeoutMS",
    bareUnit: "ms",
    meaning: "How long a driver waits for a suitable member before it fails a request.",
    source: "driver default for serverSelectionTimeoutMS",
  }),
  localThreshold: duration({
    default: ms(15),
    native: "localThresholdMS",
    bareUnit: "ms",
    meaning:
      "How much a member's average round-trip time may exceed that of the nearest suitable member, for it to serve reads.",
    source: "driver default for localThresholdMS",
  }),
  socketTimeout: duration({
    default: ms(0),
    native: "socketTimeoutMS",
    bareUnit: "ms",
    meaning: "How long a driver waits for the response to one attempt. 0 means no limit.",
    source: "driver default for socketTimeoutMS",
  }),
  heartbeatFrequency: duration({
    default: seconds(10),
    native: "heartbeatFrequencyMS",
    bareUnit: "ms",
    min: monitorInterval,
    meaning: "How often a member whose state has not changed reports it to a driver.",
    source: "driver default for heartbeatFrequencyMS",
  }),
  connectTimeout: duration({
    default: seconds(30),
    native: "connectTimeoutMS",
    bareUnit: "ms",
    min: ms(10),
    meaning:
      "How long a driver waits for a new connection, and for a member's overdue report before it interrupts the requests that were sent to that member.",
    source: "Node.js driver default for connectTimeoutMS; the specification's is 10 s",
  }),
} as const;
