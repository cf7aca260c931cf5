/** One scenario file for each of Quorate's five topics. Each is small enough to run in seconds. */

export interface LabPreset {
  readonly title: string;
  /** The selected time in seconds. */
  readonly time: number;
  readonly file: string;
}

export const labPresets: readonly LabPreset[] = [
  {
    title: "Leader election",
    time: 8,
    file: `question: How long do writes stop when the leader crashes?
systems: [dynamodb]
workload: {rate: 20/s, writes: 50%, keys: 5}
faults:
  - {at: 5s, crash: leader, for: 10s}
picture: animation
duration: 20s
`,
  },
  {
    title: "Quorum writes",
    time: 12,
    file: `question: Do writes succeed with one of three replicas down? With two?
systems: [dynamodb-partition]
workload: {rate: 20/s, writes: 100%, keys: 5}
faults:
  - {at: 5s, crash: storage-b, until: 15s}
  - {at: 10s, crash: storage-c, until: 15s}
picture: availability
duration: 25s
`,
  },
  {
    title: "Network partition",
    time: 10,
    file: `question: What does each side see when the leader's zone is partitioned?
systems: [dynamodb]
workload: {rate: 20/s, writes: 50%, keys: 5}
faults:
  - {at: 5s, isolate: leader-zone, for: 10s}
picture: partition
duration: 25s
`,
  },
  {
    title: "GSI lag",
    time: 6,
    file: `question: How far does a GSI fall behind when its leader is isolated?
systems: [dynamodb]
table:
  indexes: [{partitionKey: state}]
workload: {rate: 20/s, writes: 100%, keys: 100}
faults:
  - {at: 5s, isolate: "index-leader:by-state", for: 5s}
picture: lag
duration: 15s
`,
  },
  {
    title: "Hot partition",
    time: 10,
    file: `question: What happens when one key needs 3,000 WCU?
systems: [dynamodb]
# 90% of 20 writes per second, at 167 WCU each
workload: {rate: 20/s, writes: 100%, keys: "hot:0.9:100", itemBytes: 167KB}
picture: throttling
duration: 20s
`,
  },
];
