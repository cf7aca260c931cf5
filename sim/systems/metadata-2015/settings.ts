/**
 * Settings for the metadata system, each with its meaning, unit, default and source. PES15, AWS's
 * public summary of the 2015 incident, describes the mechanism but gives almost no numbers, so most
 * values are assumptions. The defaults were chosen together; `costs.ts` shows the calculation.
 */

import { ms, seconds } from "../../kernel/time.ts";
import {
  count,
  defaults,
  duration,
  onOff,
  share,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";

export const settings = {
  partitionsPerServer: count({
    default: 200,
    meaning: "Number of table partitions that have a replica on each storage server.",
    source: "assumption; only its product with the time per partition matters",
  }),
  indexesPerTable: count({
    default: 4,
    meaning: "Number of GSIs per table. Each has as many partitions as its table.",
    source:
      "assumption, below the 2015 limit of five; AWS's 2015 post-event summary says that GSIs multiplied the partition count",
  }),
  cpuTimePerPartition: duration({
    default: ms(0.2),
    meaning: "CPU time that the metadata service spends per partition in a membership list.",
    source: "assumption, chosen so that the 2015 lists load the service to 60%",
  }),
  metadataCores: count({
    default: 4,
    min: 1,
    max: 10_000,
    meaning: "Number of CPU cores of the metadata service.",
    source: "assumption; AWS has not published a number",
  }),
  membershipLease: duration({
    default: seconds(15),
    meaning:
      "How long a storage server may serve requests, counted from when it requested its membership.",
    source: "assumption: one and a half renewal intervals",
  }),
  renewalInterval: duration({
    default: seconds(10),
    min: ms(10),
    meaning: "How long a storage server waits between membership renewals.",
    source: "assumption; AWS's 2015 post-event summary says 'periodically'",
  }),
  renewalJitter: share({
    default: 0.1,
    meaning: "Jitter of the membership renewal interval, as a fraction.",
    source: "assumption",
  }),
  membershipRequestTimeout: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "Timeout for a storage server's membership request.",
    source:
      "assumption: five times the time to build one list (AWS's 2015 post-event summary: processing had come close to the limit)",
  }),
  retryBackoff: onOff({
    default: false,
    meaning:
      "Whether a server retries a timed-out membership request with exponential backoff and jitter.",
    source:
      "off, as in 2015 (AWS's 2015 post-event summary: retries); full jitter as in the AWS SDKs",
  }),
  maxBackoff: duration({
    default: seconds(30),
    meaning: "Maximum backoff between retries of a membership request.",
    source:
      "assumption: 120 servers that wait 15 s on average send 8 requests per second, which is 40% of capacity",
  }),
  heartbeatInterval: duration({
    default: ms(500),
    min: ms(10),
    meaning:
      "How often the metadata service sends a heartbeat on each connection to a storage server.",
    source: "assumption",
  }),
  heartbeatTimeout: duration({
    default: seconds(1),
    min: ms(10),
    meaning:
      "Time without a heartbeat after which a server treats its connection as broken and requests its membership again.",
    source:
      "assumption: two heartbeats; AWS's 2015 post-event summary says that servers sent requests after the disruption",
  }),
  constantWork: onOff({
    default: false,
    meaning:
      "Whether the service pushes memberships at a constant rate instead of servers requesting them.",
    source:
      "off, as in 2015; the idea is from ATC '22, §6.6 (MemDS), and the Builders' Library article on constant work",
  }),
  pushInterval: duration({
    default: seconds(4),
    min: ms(10),
    meaning: "With constant work: the interval between pushes to the same server.",
    source: "assumption: if one push is lost, a later one still arrives within the lease",
  }),
  changesPerPush: count({
    default: 100,
    meaning:
      "With constant work: the number of change slots in a push. Empty slots cost as much as full ones.",
    source: "assumption",
  }),
  membershipChangeInterval: duration({
    default: seconds(20),
    min: ms(10),
    meaning: "How often each server's membership changes.",
    source: "assumption; a push has room for 400 times as many changes",
  }),
} as const;

/** The active settings and the enabled bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  bugs: [],
  ...changes,
});
