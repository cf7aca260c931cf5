import { drawInteger, shuffled } from "../../../../properties/generators/draw.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../../sim/faults/packet-loss.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { stepDown } from "../../../../sim/faults/step-down.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { ms, toMs } from "../../../../sim/kernel/time.ts";
import type { GroupMessage } from "../../../../sim/parts/consensus/messages.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import { drawGroupRun } from "./group-run.ts";
import { mildFaults } from "./planned-faults.ts";

/** The messages of replication, leases and elections. */
const messageKinds: readonly GroupMessage<never>["kind"][] = [
  "append",
  "append-ack",
  "heartbeat",
  "heartbeat-ack",
  "commit-notice",
  "prepare",
  "promised",
  "hand-over",
];

/** In ms. A loss seldom outlasts the failure detection timeout, so the replica keeps its old state. */
const periodLength = 120;

/**
 * Generates a run of one replication group in which replicas handle messages without those that
 * normally precede them. A network partition loses all kinds of message together, and random packet
 * loss seldom loses every retry. The run needs datagrams, because a connection keeps its messages in order.
 */
export const drawSelectiveLossRun: FuzzGenerator = (random) => {
  const run = drawGroupRun(random);
  const storage = run.topology.zones.map(({ name }) => `storage-${name}`);
  const periods = Math.floor((0.8 * toMs(run.duration)) / periodLength);
  const losses = Array.from({ length: periods }, (_, index) =>
    drawPeriod(random, storage, 24 + index * periodLength),
  );
  // The restarts end the run's drains. Its other faults would keep the replicas from catching up.
  const restarts = run.faults?.filter(({ kind }) => kind === "restart") ?? [];
  return {
    ...run,
    // A steady load leaves records unfinished whenever a kind of message stops.
    workload: openLoop({
      arrivals: poisson({ perSecond: 100 }),
      writes: 0.8,
      reads: "strong",
      keys: uniformKeys({ keys: 10 }),
      valueBytes: 20,
    }),
    faults: [...restarts, ...losses.flat()],
    randomFaults: { ...run.randomFaults, ...mildFaults },
  };
};

/**
 * The kinds of message to and from one replica stop in random order. The others then change their
 * leader, and the kinds resume in another random order.
 */
function drawPeriod(
  random: RandomStream,
  storage: readonly string[],
  start: number,
): readonly FaultSpec[] {
  const [target, ...others] = shuffled(random, storage);
  const drawTime = (min: number, max: number) => ms(start + drawInteger(random, min, max));
  const handover = ms(start + 36);
  return [
    ...messageKinds.map((message) =>
      packetLoss({
        share: 1,
        message,
        between: [[target!], others],
        from: drawTime(0, 30),
        until: drawTime(42, 108),
      }),
    ),
    ...others.map((machine) => stepDown({ machine, from: handover })),
  ];
}
