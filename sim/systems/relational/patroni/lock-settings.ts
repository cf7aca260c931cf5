/** The settings of the leader lock and of the servers that compete for it. */

import { seconds } from "../../../kernel/time.ts";
import { choice, duration, onOff, text } from "../../../parts/settings/setting.ts";

const nameList = {
  default: "none",
  isValid: (value: string) => /^[\w-]+(,[\w-]+)*$/.test(value),
};

export const lockSettings = {
  fencing: onOff({
    default: true,
    meaning:
      "Whether a primary stops serving when it cannot renew its leader lock, which prevents split brain.",
    source: "Patroni, how it works",
  }),
  lockService: choice<"shared" | "dedicated">({
    default: "dedicated",
    words: ["shared", "dedicated"],
    meaning:
      "Whether the lock service (etcd) shares the database machines and fails with them, or has its own machine in each zone.",
    source: "assumption: both layouts are common",
  }),
  voterZones: text({
    ...nameList,
    expected: "zones without servers, such as c",
    meaning: "The zones that have a member of the lock service, but no database server.",
    source: "chosen by the scenario",
  }),
  witnessZones: text({
    ...nameList,
    expected: "zones with servers, such as c",
    meaning: "The zones whose server takes part in the leader lock, but has no data.",
    source: "chosen by the scenario",
  }),
  nofailover: text({
    ...nameList,
    expected: "zones or machines, such as c or storage-b-2,storage-c-1",
    meaning: "The zones or machines whose servers are never promoted.",
    source: "Patroni, the tag nofailover",
  }),
  serversPerZone: choice<"one" | "all">({
    default: "one",
    words: ["one", "all"],
    meaning:
      "Whether one or all of a zone's machines run a database server. Scenario files use all.",
    source: "chosen by the scenario",
  }),
  // The minimums of these three depend on the name that is used: see `patroni-timeouts.ts`.
  leaderLockTtl: duration({
    native: "ttl",
    bareUnit: "s",
    default: seconds(30),
    meaning:
      "ttl: how long the primary's leader lock lasts. After it expires, another server can take over.",
    source: "Patroni, dynamic configuration",
  }),
  leaderLockRenewalInterval: duration({
    native: "loop_wait",
    bareUnit: "s",
    default: seconds(10),
    meaning:
      "loop_wait: how often Patroni renews the leader lock, replaces synchronous standbys and restarts a crashed server.",
    source: "Patroni, dynamic configuration",
  }),
  retryTimeout: duration({
    native: "retry_timeout",
    bareUnit: "s",
    default: seconds(10),
    meaning:
      "retry_timeout: how long a primary retries a renewal of its leader lock before it demotes itself.",
    source: "Patroni, dynamic configuration",
  }),
} as const;
