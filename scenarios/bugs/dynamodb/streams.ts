/** Reproductions of bugs in streams. Leaders and shard servers crash, and partitions split. */

import { progressDuringFaults } from "../../../properties/checks/histories/progress-during-faults.ts";
import { streamConsumersMatchTables } from "../../../properties/systems/dynamodb/finals/stream-consumers-match-tables.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { streamBugs } from "../../../sim/systems/dynamodb/streams/bugs.ts";
import type { ConsumerSpec } from "../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import { fastSplits, type Reproduction } from "./reproduction.ts";

const createConsumer = (name: string, zone: string): ConsumerSpec => ({
  name,
  table: "orders",
  zone,
  kind: "aggregate",
});

const consumedStream: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 3, stream: { view: "new-and-old-images" } },
  system: { consumers: [createConsumer("totals", "a")] },
  perSecond: 150,
  load: { mix: { put: 0.5, update: 0.2, delete: 0.3 }, keys: uniformKeys({ keys: 60 }) },
  lasts: 8,
};

const leaderCrashes: Reproduction = {
  ...consumedStream,
  faults: ["a", "b", "c"].map((zone, index) =>
    crash({
      machine: `storage-${zone}-1`,
      from: seconds(1 + 2 * index),
      until: seconds(2.5 + 2 * index),
    }),
  ),
};

/** The outage lasts long enough for another server to take over. */
const serverOutage: Reproduction = {
  ...consumedStream,
  perSecond: 30,
  faults: [crash({ machine: "streams-c", from: seconds(1), until: seconds(6) })],
};

export const streamReproductions: Readonly<Record<keyof typeof streamBugs, Reproduction>> = {
  "stream-shows-uncommitted": leaderCrashes,
  "stream-shows-what-changed-nothing": consumedStream,
  "stream-takes-batches-twice": {
    ...consumedStream,
    // Acknowledgments are lost, so the leader resends.
    faults: [
      networkPartition({
        groups: [["streams-a"], ["a", "b", "c"]],
        from: seconds(2),
        until: seconds(4),
      }),
    ],
    system: { ...consumedStream.system, streamRetryInterval: ms(2) },
  },
  "stream-followed-when-sent": {
    ...leaderCrashes,
    // Every stream server is down when the first leader crashes.
    system: { ...consumedStream.system, logConsumerCheckpointInterval: ms(50) },
    faults: [
      ...(leaderCrashes.faults ?? []),
      ...["a", "b", "c"].map((zone) =>
        crash({ machine: `streams-${zone}`, from: ms(500), until: ms(1_500) }),
      ),
    ],
  },
  "closed-shard-ends-early": {
    ...consumedStream,
    table: { ...consumedStream.table, partitions: 3, bytes: 300_000_000 },
    system: { ...consumedStream.system, ...fastSplits },
    judged: [streamConsumersMatchTables],
  },
  "shard-serves-any-number": {
    ...consumedStream,
    system: {
      consumers: [
        createConsumer("one", "a"),
        createConsumer("two", "b"),
        createConsumer("three", "c"),
      ],
    },
  },
  "stream-waits-for-all-replicas": {
    ...consumedStream,
    perSecond: 20,
    faults: [crash({ machine: "storage-c-1", from: seconds(1), until: seconds(17) })],
    lasts: 18,
    judged: [progressDuringFaults],
  },
  "shard-takeover-skips-missed-records": {
    ...serverOutage,
    faults: [
      ...(serverOutage.faults ?? []),
      // The leader's next batch reaches the restarted server before its peers can.
      networkPartition({
        groups: [["streams-c"], ["streams-a", "streams-b"]],
        from: seconds(5),
        until: seconds(7),
      }),
    ],
  },
  "shard-takeover-rewinds-readers": { ...serverOutage, judged: [streamConsumersMatchTables] },
};
