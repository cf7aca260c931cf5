/** Scenario files that the tests of the reader and of the schema share. */

const mongo = "systems: [mongodb]\n";
const cassandra = "systems: [cassandra]\n";
const fault = (text: string) => `${mongo}faults:\n  - ${text}\n`;

/** Each file with the start of its error. The schema must reject these files too. */
export const malformedFiles: readonly (readonly [text: string, error: string])[] = [
  ["", "1:1: the file is not a scenario"],
  ["duration: 5s", "1:1: the file lists no systems"],
  ["system: mongodb", '1:1: unknown key "system": did you mean systems?'],
  ["systems: []", "1:1: invalid systems []"],
  ["systems: [dynamodb, mongdb]", '1:21: unknown system "mongdb": did you mean mongodb?'],
  ["systems:\n  - cassandra: ONE", '2:5: "cassandra" is a system, not a key: write cassandra:ONE'],
  ["systems:\n  - label: x", '2:5: the entry has no "system"'],
  [`${mongo}faults:`, "2:1: faults is empty: expected a list of faults"],
  [`${mongo}duration: 30`, "2:11: invalid duration 30: expected a duration with a unit"],
  [
    `${mongo}topology: {zones: {a: "3"}}`,
    '2:23: invalid a "3": expected a whole number from 0 to 100, without quotes',
  ],
  [`${mongo}seeds: 0`, "2:8: invalid seeds 0: expected a whole number from 1"],
  [`${mongo}seeds: 1-5`, '2:8: invalid seeds "1-5"'],
  [`${mongo}settings: {chaining: [on]}`, '2:12: invalid chaining ["on"]: expected a single value'],
  [
    `${mongo}topology: {datacenters: [a]}`,
    '2:12: unknown key "datacenters": did you mean dataCenters?',
  ],
  [`${mongo}topology: {zones: [a], dataCenters: [b]}`, "2:24: topology has both"],
  [
    `${mongo}topology: {zones: [a, a]}`,
    '2:23: invalid zone name "a": expected each zone only once',
  ],
  [`${mongo}topology: {zones: ["<b>"]}`, '2:20: invalid zone name "<b>"'],
  [
    `${mongo}topology: {zones: {a: 1e9}}`,
    "2:23: invalid a 1000000000: expected a whole number from 0 to 100",
  ],
  [`${mongo}topology: {zones: {a: {nodes: 1.5}}}`, "2:31: invalid nodes 1.5"],
  [
    `${mongo}topology: {zones: {a: {arbiter: yes}}}`,
    '2:33: invalid arbiter "yes": expected true or false',
  ],
  [
    `${mongo}topology: {zones: {a: {rf: 3}}}`,
    '2:24: unknown key "rf": did you mean replicationFactor?',
  ],
  [`${mongo}workload: {rates: 5}`, '2:12: unknown key "rates": did you mean rate?'],
  [`${mongo}workload: {reads: ONE}`, '2:19: invalid reads "ONE": expected strong or eventual'],
  [
    `${mongo}workload: {requests: {gett: 1}}`,
    '2:23: unknown kind of request "gett": did you mean get?',
  ],
  [
    `${mongo}workload: {requests: {get: -1}}`,
    "2:28: invalid get -1: expected a weight of 0 or more",
  ],
  [`${mongo}expect: {metrics: {lots: {max: 0}}}`, '2:20: unknown key "lots": did you mean lost?'],
  [`${mongo}expect: {metrics: {lost: {}}}`, "2:20: invalid lost {}: expected min, max or both"],
  [
    `${mongo}expect: {metrics: {writeLatencyP99: {max: 20}}}`,
    "2:43: invalid max 20: expected a duration",
  ],
  [fault("crash"), '3:5: invalid faults "crash": expected a fault such as'],
  [
    fault("{at: 1s, crsh: leader}"),
    '3:14: the fault: there is no fault "crsh"; the nearest is "crash"',
  ],
  [fault("{at: 1, crash: leader}"), '3:6: the crash fault: "at" is 1; expected a time with a unit'],
  [fault("{crash: leader}"), '3:5: the crash fault: "at" is missing'],
  [fault("{at: 1s, crash: leader, fro: 1s}"), '3:29: the crash fault: there is no field "fro"'],
  [
    fault("{at: 1s, crash: leader, for: 1s, until: 3s}"),
    '3:38: the crash fault has both "for" and "until"',
  ],
  [fault("{at: 1s, partition: [[a]]}"), "3:5: the partition fault:"],
  [fault("{outage: a}"), '3:5: the outage fault: "at" is missing'],
];

/** Errors that depend on the systems or on several keys together, which no schema can find. */
export const inconsistentFiles: readonly (readonly [text: string, error: string])[] = [
  ["systems: [mongodb, mongodb]", "1:20: mongodb is listed twice"],
  [
    "systems: [cassandra:QUORM]",
    '1:11: cassandra has no consistency level "QUORM": did you mean QUORUM?',
  ],
  [
    "systems: [{system: mongodb, consistency: {reads: w:1}}]",
    '1:50: mongodb has no level "w:1" for reads',
  ],
  [
    "systems: [{system: cassandra:ONE, consistency: ALL}]",
    "1:35: cassandra:ONE already has a level",
  ],
  [
    "systems: [cassandra:ONE]\nsettings: {writes: ALL}",
    "2:20: writeConsistency contradicts the level of cassandra:ONE",
  ],
  [
    "systems: [postgres]\nsettings: {engine: mysql}",
    "2:12: engine is already set by the name postgres",
  ],
  ["systems: [cassandra:ONE]\nworkload: {reads: strong}", "2:12: reads has no effect"],
  [
    `${cassandra}settings: {gc_grace_second: 1}`,
    '2:12: unknown setting "gc_grace_second" for cassandra: did you mean gc_grace_seconds?',
  ],
  [
    `${cassandra}settings: {gc_grace_seconds: 1, gcGrace: 1s}`,
    "2:33: gcGrace and gc_grace_seconds are the same setting",
  ],
  [
    `${cassandra}settings: {hints: off, gcGrace: soon}`,
    '2:33: cassandra: invalid value "soon" for setting gcGrace',
  ],
  [
    `${cassandra}settings: {electionTimeoutMillis: 1}`,
    '2:12: unknown setting "electionTimeoutMillis" for cassandra',
  ],
  [
    `${cassandra}settings: {timeout: 1s}`,
    '2:12: unknown setting "timeout" for cassandra: it belongs under client',
  ],
  [
    `${cassandra}client: {timout: 1s}`,
    '2:10: unknown client setting "timout" for cassandra: did you mean timeout?',
  ],
  [
    `${cassandra}client: {timeout: soon}`,
    '2:19: cassandra: invalid value "soon" for setting client.timeout',
  ],
  [
    `${cassandra}topology: {leader: b}`,
    "2:12: leader applies only to dynamodb, mongodb, relational",
  ],
  [`${cassandra}topology: {zones: {a: {arbiter: true}}}`, "2:24: arbiter applies only to mongodb"],
  [
    `${cassandra}topology: {zones: {a: {replicationFactor: 1}}}`,
    "2:24: a zone has no replication factor",
  ],
  [`${cassandra}topology: {dataCenters: [east, west]}`, "2:12: data centers need a distance"],
  [
    `${cassandra}topology: {dataCenters: [a, b, c], roundTrip: {a/b: 9ms}}`,
    "2:36: roundTrip has no time for a/c",
  ],
  [`${cassandra}topology: {roundTrip: {a/d: 9ms}}`, '2:24: unknown zone "d"'],
  [
    `${cassandra}topology: {replicationFactor: 2}\nsettings: {copies: 3}`,
    "3:12: replicationFactor is already set by replicationFactor",
  ],
  [
    `${cassandra}topology: {zones: {a: 60, b: 60}}`,
    "2:12: the topology has 120 nodes: expected 1 to 100",
  ],
  [
    `${mongo}topology: {replicationFactor: 2}`,
    "2:12: replicationFactor applies only to cassandra, dynamo",
  ],
  [`${mongo}topology: {zones: {a: 9}}`, "2:1: mongodb: "],
  [`${mongo}topology: {zones: [leader]}`, '2:20: invalid zone name "leader"'],
  [
    `${mongo}topology: {zones: {a: {arbiter: true, priority: 2}}}`,
    "2:49: an arbiter cannot become primary",
  ],
  [`${mongo}topology: {zones: {a: {clients: 0}}}`, "2:12: the topology has 0 clients"],
  [
    "systems: [dynamodb]\ntopology: {zones: [a, b]}",
    "2:1: dynamodb has one replica in each of three zones",
  ],
  [
    "systems: [postgres]\nsettings: {serversPerZone: one}\ntopology: {zones: {a: 3, b: 1}}",
    "3:20: a has no effect on postgres: it uses 1 of these 3 nodes",
  ],
  [`${mongo}duration: 32d`, "2:11: the workload lasts 768h: expected at most 31 days"],
  [`${mongo}workload: {writes: 2}`, '2:20: invalid writes "2": expected the fraction'],
  [
    `${mongo}expect: {holds: [linearisable]}`,
    '2:18: unknown check "linearisable": did you mean linearizable?',
  ],
  [
    `${mongo}expect: {holds: linearizable, violated: linearizable}`,
    "2:41: linearizable is listed twice",
  ],
  [`${mongo}expect: {metrics: {lost: {min: 2, max: 1}}}`, "2:20: the min of lost is above its max"],
  [
    `${cassandra}expect: {metrics: {failovers: {min: 1}}}`,
    "2:20: failovers does not apply to cassandra",
  ],
  [
    `${fault("{at: 10s, crash: leader}")}duration: 5s`,
    "3:5: the fault starts at 10s, but the workload ends at 5s",
  ],
  [`${fault("{at: 1s, crash: leader, for: 9s}")}duration: 5s`, "3:5: the fault ends at 10s"],
  [
    fault("{at: 1s, crash: [storage-a, storage-b]}\n  - {at: 1s, pause: storage-d-1}"),
    '4:21: mongodb: the pause fault refers to the unknown machine "storage-d-1"; the nearest is',
  ],
  [fault("{at: 1s, partition: [[a], [b, z]]}"), "3:35: mongodb: the partition fault refers to"],
];

/** One entry for each way to name a fault. */
export const everyFault = `systems: dynamodb
duration: 9s
faults:
  - {at: 0, crash: [follower, follower-2], for: 1s}
  - {at: 0, step-down: leader}
  - {at: 0, connection-reset: 5%, for: 1s}
  - {at: 1.5s, power-loss: router-a, for: 1ms}
  - {at: 2s, stepdown: leader}
  - {at: 2.5s, switchover: leader}
  - {at: 3s, restart: storage-a}
  - {at: 4s, pause: storage-a-1, until: 5s}
  - {at: 4s, wipe: storage-b, for: 1s}
  - {at: 5s, zone-outage: a, for: 1s}
  - {at: 6s, outage: leader-zone, for: 1s}
  - {at: 7s, kill: leader}
  - {at: 8s, heal: all}
  - {at: 1s, cut: [a, [b, c]], for: 1s}
  - {at: 1s, partition: [[a], [b], [c]], for: 1s}
  - {at: 1s, isolate: a, for: 1s}
  - {at: 1s, one-way-cut: a, receivers: [b, c], for: 1s}
  - {at: 1s, bridge: b, sides: [a, c], for: 1s}
  - {at: 1s, packet-loss: 5%, between: [a, b], for: 1s}
  - {at: 1s, duplication: 0.1, for: 1s}
  - {at: 1s, reordering: 10%, delay: 20ms, for: 1s}
  - {at: 1s, clog: all, for: 1s}
  - {at: 1s, slow-link: 50ms, jitter: 1ms, for: 1s}
  - {at: 1s, priorities: [a, b], for: 1s}
  - {at: 1s, slow-disk: storage-a, factor: 5, for: 1s}
  - {at: 1s, lost-unsynced-writes: storage-a, confirmedToo: true, for: 5s}
  - {at: 1s, torn-write: storage-a, for: 5s}
  - {at: 1s, clock-offset: storage-a, by: -5ms, for: 1s}
  - {at: 1s, clock-drift: storage-a, partsPerMillion: 100, for: 1s}
  - {at: 1s, clock-jump: storage-a, by: 5ms}
  - {kind: crash, machine: storage-c, from: 1000000, until: 2s}
`;

/** Uses every key outside `faults`. */
export const everyKey = `$schema: ./scenario.schema.json
question: Everything?
picture: availability
systems:
  - system: Cassandra
    label: split
    consistency: {reads: LOCAL_ONE, writes: each_quorum}
    settings: {gc_grace_seconds: 60}
    client: {timeout: 3s}
    expect: {violated: no-stale-reads}
  - mongodb:w:1
topology:
  dataCenters:
    east: {nodes: [{priority: 2}, {}, {arbiter: true}], clients: 3, replicationFactor: 2}
    west: {priority: 0.5, arbiter: false}
    south: 1
  roundTrip: {east/west: 60ms, default: 20ms}
  replicationFactor: 1
  leader: east
settings: {electionTimeoutMillis: 5000, gcGrace: 1h}
client: {attempts: 2}
workload:
  {rate: 10/s, writes: 30%, keys: 10, requests: {get: 1, put: 1}, reads: eventual, itemBytes: 1KB}
duration: 2s
seeds: 5..7
expect:
  holds: [no-stale-reads]
  maxOutage: 1s
  metrics: {requestsServed: {min: 99%, max: 1}, lost: {max: 0}, readLatencyP99: {max: 1s}}
`;

/** Uses every key of an inline table, and the timeline entries that change it. */
export const everyTableKey = `systems: dynamodb
table:
  name: orders
  partitionKey: id
  sortKey: day
  indexes:
    - {name: by-state, partitionKey: state, sortKey: at, projection: [total], coverage: 50%, wcu: 7, partitions: 2}
    - {sortKey: total, projection: keys-only}
  stream: true
  ttl: until
  regions: [us-east-1, eu-west-1]
  consistency: eventual
  allRegions: true
  partitions: 3
  wcu: 20
  indexRcu: {by-state: 9}
settings: {capacityUpdateDelay: 1s}
workload: {rate: [5/s:1s, 8/s], requests: [put, query], index: by-state, attributes: {state: 3}, items: 2, clients: 4, length: 4s}
faults:
  - {at: 1s, update-table: {wcu: 30}}
  - {at: 2s, update-table: {index: by-state, rcu: 11}}
  - {at: 1s, add-index: {partitionKey: shop}}
`;
