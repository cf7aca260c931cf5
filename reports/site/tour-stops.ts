/**
 * The text of the guided tour. Its facts about DynamoDB come from the USENIX ATC 2022 paper and the
 * Developer Guide. It contains no simulated figures: those come from each stop's run.
 */

import type { LeadPicture } from "../../properties/results/lead.ts";

export interface TourStop {
  /** The fragment of the stop's URL. */
  readonly id: string;
  readonly title: string;
  readonly question: string;
  readonly scenario: string;
  /** Replaces the picture and the cases that open the scenario's report. */
  readonly lead?: { readonly picture: LeadPicture; readonly cases: readonly string[] };
  /** Explains what the picture shows, where the text alone would mislead. */
  readonly caption?: string;
  /** A second link, which opens the playground's plan tab. */
  readonly plan?: { readonly label: string; readonly options: string };
  readonly paragraphs: readonly (readonly [heading: string, text: string])[];
}

export const tourStops: readonly TourStop[] = [
  {
    id: "write-path",
    title: "The write path",
    question: "What happens before PutItem returns?",
    scenario: "quorum-writes",
    caption:
      "One follower is down, so the write is acknowledged once the other two replicas have it on disk.",
    paragraphs: [
      [
        "The key selects a partition.",
        "DynamoDB hashes an item's partition key to find its partition. Each partition has three replicas in different Availability Zones, and one of them is the leader.",
      ],
      [
        "The leader orders the writes.",
        "A request router forwards the write to the leader. The leader appends a record to its write-ahead log and sends the record to both followers.",
      ],
      [
        "Two of three is a quorum.",
        "The client gets its response once two replicas have the record on disk. The write then survives the loss of any one zone, and it did not wait for the slowest replica.",
      ],
    ],
  },
  {
    id: "reads",
    title: "Strong and eventual reads",
    question: "Why can a read miss your own write?",
    scenario: "eventual-reads",
    paragraphs: [
      [
        "A strong read goes to the leader.",
        "Only the leader is sure to have applied every acknowledged write. A read with ConsistentRead set to true goes there, and costs 1 RCU for up to 4 KB.",
      ],
      [
        "An eventual read goes to any replica.",
        "This is the default, and it costs half as much. A follower applies each write shortly after the leader, so it can still return the previous value.",
      ],
      [
        "Timing decides the risk.",
        "A stale read is rare when reads and writes of an item are far apart. Code that reads an item right after writing it is the most exposed, and needs a strong read.",
      ],
    ],
  },
  {
    id: "leader-election",
    title: "Leader election",
    question: "What happens when the leader crashes?",
    scenario: "leader-election",
    lead: { picture: "animation", cases: ["dynamodb, leader crash"] },
    paragraphs: [
      [
        "The leader holds a lease.",
        "A leader keeps its role by renewing a lease with its followers. When the followers stop hearing from it, one of them confirms that with its peer and starts a Multi-Paxos election.",
      ],
      [
        "Majorities overlap.",
        "The winner needs two of the three replicas. Every acknowledged write is also on two of three, so the new leader learns about all of them.",
      ],
      [
        "The new leader waits.",
        "The old leader might still be serving, so the winner accepts no write or strong read until the old lease expires. AWS says that this takes a couple of seconds, but does not publish the lease length.",
      ],
    ],
  },
  {
    id: "cp-versus-ap",
    title: "CP versus AP",
    question: "Which side of a network partition keeps serving?",
    scenario: "cp-vs-ap",
    caption:
      "Dynamo and Cassandra can also have timeouts, because their load balancer or driver tries unreachable nodes.",
    paragraphs: [
      [
        "A network partition forces a choice.",
        "An isolated replica cannot know about writes on the other side. It can either reject requests or respond with data that may be stale. This is the CAP theorem.",
      ],
      [
        "CP keeps consistency.",
        "DynamoDB's writes and strong reads need a leader with a majority, so they fail on the minority side. The majority side keeps serving, and elects a new leader if it needs one.",
      ],
      [
        "AP keeps availability.",
        "Dynamo with R = W = 1 and Cassandra at ONE respond on both sides, which diverge until the network heals. Dynamo then keeps both versions, and Cassandra keeps the one with the latest timestamp. The choice belongs to the consistency level, not only to the database.",
      ],
    ],
  },
  {
    id: "gsi-lag",
    title: "GSI lag",
    question: "Why is a new item missing from the index?",
    scenario: "gsi-lag",
    paragraphs: [
      [
        "A GSI has its own partitions.",
        "A global secondary index (GSI) stores the table's items under another key. Its entries are therefore on other partitions, with their own leaders and capacity.",
      ],
      [
        "It is updated asynchronously.",
        "The table acknowledges a write without waiting for the index. The change is queued, sent to the index partition and committed there, usually within a fraction of a second.",
      ],
      [
        "Its reads are always eventual.",
        "A GSI rejects ConsistentRead, so a query can miss a recent write. If the index lacks the capacity to keep up, DynamoDB throttles writes to the table itself.",
      ],
    ],
  },
  {
    id: "hot-partitions",
    title: "Hot partitions",
    question: "Why is a table throttled below its capacity?",
    scenario: "hot-partition-throttling",
    caption:
      "A simulated partition starts with a full token bucket, so it briefly serves more than its limit.",
    plan: {
      label: "Plan a hot key in the playground",
      options: "--rate 1500/s --writes 1 --keys 1 --sort-keys 1 --duration 1h",
    },
    paragraphs: [
      [
        "Each partition has a limit.",
        "One partition serves up to 1,000 WCU and 3,000 RCU. Requests above that limit are throttled, however much capacity the rest of the table has.",
      ],
      [
        "One item cannot be split.",
        "DynamoDB splits a partition that stays hot, which helps if its traffic is spread over many keys. A single hot item stays within one partition's limit.",
      ],
      [
        "Write sharding spreads the load.",
        "The fix is in the key design. A suffix turns the hot key into many keys, which hash to different partitions. A read must then combine them.",
      ],
    ],
  },
];
