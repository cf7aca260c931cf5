/** The five topics as 0.5.0 released them. Their cases and workloads have changed since. */

import { parse } from "yaml";
import { readCatalogFile } from "../catalog/catalog-file.ts";
import * as reader from "../scenario-file/deployment/dynamodb.ts";
import { cassandra } from "../systems/cassandra.ts";
import { dynamo } from "../systems/dynamo.ts";
import { dynamodb } from "../systems/dynamodb.ts";

const files: Readonly<Record<string, string>> = {
  "leader-election": `question: How long do writes stop when a replica crashes?
source: DynamoDB's paper (ATC '22), §3 (leader election and leases)
systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 100 }
duration: 8s
expect: { holds: [linearizable, acknowledged-writes-survive] }
cases:
  - name: leader crash
    faults: [{ at: 2s, crash: leader, for: 5s }]
    expect: { metrics: { failovers: { min: 1 }, longestOutage: { min: 1s, max: 4s } } }
  - name: follower crash
    faults: [{ at: 2s, crash: follower, for: 5s }]
    expect: { metrics: { failovers: { max: 0 } } }
answer:
  outcome: a leader's crash left {outage of leader crash}, and a follower's crash left {outage of follower crash}
  cause:
    case: leader crash
    text: The other replicas elect a leader, which must wait for the old leader's lease to expire.
metrics: [longestOutage, failovers]
demonstration: true
catalog: { topic: core, seeds: 50, metrics: [longestOutage, failovers] }`,

  "quorum-writes": `question: How many of three replicas can fail before writes stop?
source: DynamoDB's paper (ATC '22), §3 (write quorum of two of three)
systems: [dynamodb]
workload: { rate: 100/s, writes: 100%, keys: 100 }
faults: [{ at: 1s, crash: follower, for: 3s }]
duration: 8s
expect: { holds: [acknowledged-writes-survive] }
cases:
  - name: W=2, one down
    expect: { maxOutage: 500ms }
  - name: W=2, two down
    faults: [{ at: 1s, crash: followers, for: 3s }]
    expect: { metrics: { longestOutage: { min: 2s } } }
  - name: W=3, one down
    settings: { writeQuorum: 3 }
    expect: { metrics: { longestOutage: { min: 2s } } }
answer:
  outcome: >-
    with DynamoDB's quorum of two, one failed replica left {outage of W=2, one down}, and two left
    {outage of W=2, two down}
  cause:
    case: W=2, two down
    text: A write is acknowledged once W replicas have it on disk, so it tolerates 3 − W failed replicas.
headline: ["W=2, two down", "W=2, one down"]
metrics: [longestOutage, writeLatencyP50]
demonstration: true
catalog: { topic: core, seeds: 50, metrics: [longestOutage, writeLatencyP50] }`,

  "cp-vs-ap": `question: In a network partition, does a database give up availability or consistency?
source: Gilbert and Lynch 2002 (CAP); DynamoDB's paper (ATC '22), §3; Dynamo's paper (SOSP 2007), §4.5
systems: [dynamodb]
workload: { rate: 20/s, writes: 50%, keys: 20 }
faults: [{ at: 2s, partition: [a, [b, c]], for: 60s }]
duration: 64s
cases:
  - name: DynamoDB
    expect: { holds: [linearizable], metrics: { minorityWritesServed: { max: 0% } } }
  - name: Dynamo R1W1
    system: dynamo:R1W1
    expect: &available
      metrics: { writeAvailabilityMinoritySteadyState: { min: 95% }, staleReads: { min: 10% } }
  - name: Cassandra ONE
    system: cassandra:ONE
    expect: *available
answer:
  outcome: DynamoDB {cap of DynamoDB}, Dynamo {cap of Dynamo R1W1}, and Cassandra {cap of Cassandra ONE}
  cause:
    case: DynamoDB
    text: A replica that cannot reach the others must either reject requests or risk stale results.
headline: [DynamoDB, Dynamo R1W1]
picture: partition
metrics: [minorityWritesServed]
labels: { minorityWritesServed: minority writes served }
demonstration: true
catalog: { topic: core, seeds: 50, metrics: [minorityWritesServed, staleReads] }`,

  "gsi-lag": `question: How far does a global secondary index fall behind its table?
source: developer guide, GSI (asynchronous updates, normally within a fraction of a second)
systems: [dynamodb]
table:
  indexes: [{ name: by-state, partitionKey: state }]
workload: { rate: 40/s, requests: put, keys: 100000, attributes: { state: 3 }, items: 0 }
duration: 8s
expect: { holds: [indexes-converge] }
cases:
  - name: healthy GSI
    expect: { metrics: { indexLagP50: { max: 20ms } } }
  - name: GSI leader crash
    faults: [{ at: 2s, crash: index-leader, for: 5s }]
    expect: { metrics: { indexLagMax: { min: 1s } } }
answer:
  outcome: >-
    median GSI lag was {indexLagP50 of healthy GSI} with assumed delays, and lag reached
    {indexLagMax of GSI leader crash} when the GSI's leader crashed
  cause:
    case: GSI leader crash
    text: The table acknowledges a write before the GSI has it, so updates queue until the GSI has a leader again.
headline: [GSI leader crash, healthy GSI]
picture: lag
metrics: [indexLagP50]
demonstration: true
catalog: { topic: core, seeds: 50, metrics: [indexLagP50, indexLagMax] }`,

  "hot-partition-throttling": `question: Why is a table throttled far below its provisioned capacity?
source: developer guide, partition key design (1,000 WCU per partition) and write sharding
systems: [dynamodb]
table: { wcu: 10000 }
workload: { rate: 100/s, writes: 100%, itemBytes: 20KB, keys: 1, retries: false }
duration: 8s
cases:
  - name: one hot key
    expect: { metrics: { throttledShare: { min: 30%, max: 60% } } }
  - name: key in 50 shards
    workload: { shards: 50 }
    expect: { metrics: { throttledShare: { max: 0% } } }
answer:
  outcome: >-
    the table served {writesServed of one hot key} of the writes to one key, and
    {writesServed of key in 50 shards} with the key in 50 shards
  cause:
    case: one hot key
    text: One key lives in one partition, which serves at most 1,000 WCU whatever the table's capacity is.
picture: throttling
metrics: [requestsServed]
demonstration: true
catalog: { topic: core, seeds: 50, metrics: [throttledShare] }`,
};

export function readTopic(name: string) {
  const file = files[name]!;
  const text = file.slice(0, file.indexOf("\ncatalog:"));
  return readCatalogFile(name, text, parse(file), { dynamodb, dynamo, cassandra }, reader);
}
