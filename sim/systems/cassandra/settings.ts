/**
 * Cassandra's settings, each with its description, unit, default and source. Default times are from
 * release 5.0.
 */

import { ms, seconds } from "../../kernel/time.ts";
import { machineSettings } from "../../parts/settings/machine-settings.ts";
import {
  choice,
  count,
  defaults,
  duration,
  levelChoice,
  onOff,
  text,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";
import { commitLogSettings } from "./commit-log-settings.ts";
import { connectionSettings } from "./connection-settings.ts";
import { hintSettings } from "./hint-settings.ts";
import {
  type ReadLevel,
  readLevels,
  type SerialLevel,
  serialLevels,
  type WriteLevel,
  writeLevels,
} from "./levels.ts";

const minutes = (value: number) => seconds(60 * value);
const hours = (value: number) => minutes(60 * value);

export const settings = {
  replicationFactor: count({
    native: ["replication_factor", "N"],
    default: 3,
    min: 1,
    meaning: "Replication factor: the number of nodes in each data center that store a key.",
    source: "NetworkTopologyStrategy; 3 is typical",
  }),
  dataCenterReplication: text({
    default: "uniform",
    expected: "a replication factor for each data center, such as dc1:3,dc2:2",
    isValid: (value) => /^[\w-]+:[1-9]\d?(,[\w-]+:[1-9]\d?)*$/.test(value),
    meaning:
      "Replication factor of each data center, such as dc1:3,dc2:2. A list makes each zone a data center. By default, every factor is the value of replicationFactor. A factor may exceed the number of nodes.",
    source: "NetworkTopologyStrategy; chosen by the scenario",
  }),
  writeConsistency: levelChoice<WriteLevel>(["ONE", "TWO", "THREE"], {
    native: "W",
    default: "LOCAL_ONE",
    words: writeLevels,
    meaning: "Consistency level for writes that do not specify one.",
    source: "the drivers' default",
  }),
  strongReadLevel: levelChoice<ReadLevel | SerialLevel>(["ONE", "TWO", "THREE"], {
    native: "R",
    default: "QUORUM",
    words: [...readLevels, ...serialLevels],
    meaning: "Consistency level used when the workload requests a strongly consistent read.",
    source: "assumption: QUORUM reads overlap QUORUM writes",
  }),
  eventualReadLevel: choice<ReadLevel>({
    default: "LOCAL_ONE",
    words: readLevels,
    meaning: "Consistency level used when the workload requests an eventually consistent read.",
    source: "the drivers' default",
  }),
  serialConsistency: choice<SerialLevel>({
    native: "serial_consistency",
    default: "SERIAL",
    words: serialLevels,
    meaning:
      "Serial consistency level for conditional writes: a quorum across all data centers (SERIAL) or in the local one (LOCAL_SERIAL).",
    source: "the drivers' default",
  }),
  paxosVariant: choice<"v1" | "v2">({
    native: "paxos_variant",
    default: "v1",
    words: ["v1", "v2"],
    meaning:
      "paxos_variant: v2 reads the row during the prepare phase and needs fewer round trips.",
    source: "cassandra.yaml; v2 since 4.1",
  }),
  casContentionTimeout: duration({
    native: ["cas_contention_timeout", "cas_contention_timeout_in_ms"],
    bareUnit: "ms",
    default: seconds(1),
    min: ms(1),
    meaning:
      "cas_contention_timeout: how long a coordinator retries a conditional write under contention.",
    source: "cassandra.yaml of 4.1 and 5.0",
  }),
  casMaxBackoff: duration({
    default: ms(100),
    min: ms(1),
    meaning:
      "Maximum backoff before a coordinator retries Paxos after a higher ballot preempts it.",
    source: "StorageProxy.cas: a random time up to 100 ms",
  }),
  timestampSource: choice<"client" | "coordinator">({
    default: "client",
    words: ["client", "coordinator"],
    meaning: "Which clock assigns write timestamps, and so decides which of two writes wins.",
    source: "the drivers' default since protocol version 3",
  }),
  defaultIdempotence: onOff({
    native: ["default-idempotence", "basic.request.default-idempotence"],
    default: false,
    meaning:
      "Whether reads and plain writes are marked idempotent, so that the driver retries them when their connection closes. Counter updates and conditional writes never are.",
    source: "Java driver 4, basic.request.default-idempotence",
  }),
  clockError: duration({
    default: ms(1),
    meaning: "Maximum error, in either direction, of a clock that assigns write timestamps.",
    source: "assumption: the accuracy that AWS states for the Amazon Time Sync Service",
  }),
  zoneMapping: choice<"racks" | "data-centers" | "none">({
    default: "racks",
    words: ["racks", "data-centers", "none"],
    meaning:
      "Whether each zone of the topology is a Cassandra rack, a data center, or neither. Replicas are spread across racks.",
    source: "chosen by the scenario",
  }),
  numTokens: count({
    native: "num_tokens",
    default: 16,
    min: 1,
    max: 1_536,
    meaning: "num_tokens: the number of randomly placed virtual nodes per node.",
    source: "cassandra.yaml",
  }),
  ...commitLogSettings,
  ...connectionSettings,
  readRepair: choice<"BLOCKING" | "NONE">({
    native: "read_repair",
    default: "BLOCKING",
    words: ["BLOCKING", "NONE"],
    meaning: "Whether a read that finds inconsistent replicas repairs them before it returns.",
    source: "table option read_repair",
  }),
  speculativeRetry: {
    ...onOff({
      native: "speculative_retry",
      default: true,
      meaning: "Whether a read past the p99 latency tries one more replica, except at EACH_QUORUM.",
      source: "table option speculative_retry, 99p",
    }),
    parse(input: string) {
      if (/^(on|true|99(\.0)?p(ercentile)?)$/i.test(input)) return { value: true };
      if (/^(off|false|none|never)$/i.test(input)) return { value: false };
      return { expected: "on (99p) or off (NEVER), because other policies are not modeled" };
    },
  },
  writeTimeout: duration({
    native: ["write_request_timeout", "write_request_timeout_in_ms"],
    bareUnit: "ms",
    default: seconds(2),
    min: ms(1),
    meaning:
      "write_request_timeout: how long a coordinator waits for replicas to acknowledge a write.",
    source: "cassandra.yaml",
  }),
  counterWriteTimeout: duration({
    native: ["counter_write_request_timeout", "counter_write_request_timeout_in_ms"],
    bareUnit: "ms",
    default: seconds(5),
    min: ms(1),
    meaning: "counter_write_request_timeout: how long a coordinator waits for a counter write.",
    source: "cassandra.yaml of 4.0 to 5.0",
  }),
  readTimeout: duration({
    native: ["read_request_timeout", "read_request_timeout_in_ms"],
    bareUnit: "ms",
    default: seconds(5),
    min: ms(1),
    meaning:
      "read_request_timeout: how long a coordinator waits for replicas to respond to a read.",
    source: "cassandra.yaml",
  }),
  rangeTimeout: duration({
    native: ["range_request_timeout", "range_request_timeout_in_ms"],
    bareUnit: "ms",
    default: seconds(10),
    min: ms(1),
    meaning:
      "range_request_timeout: how long a coordinator waits for all nodes in a secondary index query.",
    source: "cassandra.yaml",
  }),
  ...hintSettings,
  gossipInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often a node gossips with a random peer.",
    source: "Gossiper: every second",
  }),
  phiConvictThreshold: count({
    native: "phi_convict_threshold",
    default: 8,
    min: 1,
    meaning:
      "phi_convict_threshold: the failure detector's suspicion level (phi) above which a silent node is marked down.",
    source: "cassandra.yaml",
  }),
  timeToLive: duration({
    native: "default_time_to_live",
    bareUnit: "s",
    default: seconds(0),
    meaning:
      "default_time_to_live: how long after a write the item expires; 0s disables expiration.",
    source: "table option, 0",
  }),
  gcGrace: duration({
    native: "gc_grace_seconds",
    bareUnit: "s",
    default: hours(240),
    meaning: "gc_grace_seconds: how long tombstones are kept.",
    source: "table option, 864,000 s",
  }),
  repairInterval: duration({
    default: seconds(0),
    min: ms(100),
    orNever: true,
    meaning: "How often each node runs an anti-entropy repair of its ranges; 0s disables repair.",
    source: "chosen by the operator; the manual recommends at least once per gc_grace_seconds",
  }),
  joiningNodes: count({
    default: 0,
    meaning:
      "Number of nodes, taken from the end of the list, that start outside the ring and join later.",
    source: "chosen by the scenario",
  }),
  joinAfter: duration({
    default: seconds(5),
    meaning: "Time at which the operator adds the joining nodes to the ring.",
    source: "chosen by the scenario",
  }),
  autoBootstrap: onOff({
    native: "auto_bootstrap",
    default: true,
    meaning: "auto_bootstrap: whether a new node streams its data before it serves requests.",
    source: "cassandra.yaml",
  }),
  leaveAfter: duration({
    default: seconds(0),
    meaning:
      "Time at which the operator starts removing the added nodes, one at a time; 0s means never.",
    source: "chosen by the scenario",
  }),
  leaveInterval: duration({
    default: seconds(10),
    meaning: "Interval between node removals.",
    source: "chosen by the scenario",
  }),
  decommission: onOff({
    default: true,
    meaning: "Whether a node streams its data to the new owners before it is removed.",
    source: "nodetool decommission streams the data; nodetool assassinate does not",
  }),
  ringDelay: duration({
    native: "ring_delay_ms",
    bareUnit: "ms",
    default: seconds(30),
    min: ms(1),
    meaning: "How long a joining or leaving node waits for gossip to spread the change.",
    source: "StorageService.RING_DELAY: 30 s",
  }),
  tombstoneFailureThreshold: count({
    native: "tombstone_failure_threshold",
    default: 100_000,
    min: 1,
    meaning:
      "tombstone_failure_threshold: a query fails if it scans more than this many tombstones on one node. An index stands in for one wide partition; real index queries did not fail.",
    source: "cassandra.yaml",
  }),
  compactionInterval: duration({
    default: seconds(10),
    min: ms(10),
    meaning: "How often a node purges tombstones that are older than gc_grace_seconds.",
    source: "assumption; Cassandra purges them during compaction",
  }),
  ...machineSettings,
} as const;

/** The effective settings and the enabled injected bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  bugs: [],
  ...withImpliedLayout(changes),
});

/** Per-data-center replication factors make each zone a data center, unless `zoneMapping` is given. */
export const withImpliedLayout = (changes: Partial<Config>): Partial<Config> =>
  (changes.dataCenterReplication ?? "uniform") === "uniform"
    ? changes
    : { zoneMapping: "data-centers", ...changes };
