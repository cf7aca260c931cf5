/**
 * Faults that make replicas miss single phases of an exchange. A run is a series of periods, each
 * of which centers on one replica, the pivot. Faults on one kind of message last for a whole period,
 * so they affect several requests and overlap with restarts.
 */

import { clog } from "../../sim/faults/clog.ts";
import { cut } from "../../sim/faults/cut.ts";
import type { FaultInterval } from "../../sim/faults/fault-interval.ts";
import type { Between } from "../../sim/faults/field.ts";
import { packetLoss } from "../../sim/faults/packet-loss.ts";
import { reordering } from "../../sim/faults/reordering.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowDisk } from "../../sim/faults/slow-disk.ts";
import { ms, us } from "../../sim/kernel/time.ts";
import { type FaultContext, listReplicas, toInterval } from "./dense-faults.ts";
import { drawInteger, oneIn, pick, shuffled } from "./draw.ts";
import { listDisks } from "./fault-targets.ts";
import { stopMachine } from "./step-faults.ts";

/** A request that takes a few delayed steps should still meet the client's timeout. */
const maxDelay = ms(250);
const maxPeriods = 20;
const maxRestartsPerPeriod = 12;

/** The messages are the kinds that the servers send to each other, at least one. */
export function drawMessageFaults(
  context: FaultContext,
  { messages, hasDatagrams }: { messages: readonly string[]; hasDatagrams: boolean },
): readonly FaultSpec[] {
  const { random, timing, intensity, end, kinds } = context;
  // A series of isolations needs time for several failovers.
  const isolates = end >= 5 * timing.failover && !oneIn(random, 4);
  const planned = timing.failover * pick(random, isolates ? [1.25, 2, 2] : [3, 6]);
  const count = Math.min(Math.ceil((intensity * end) / planned), maxPeriods);
  const replicas = listReplicas(context);
  let position = random.below(replicas.length);
  return Array.from({ length: count }, (_, index) => {
    position += drawInteger(random, 1, Math.max(1, replicas.length - 1));
    const interval = toInterval(context, (index * end) / count, end / count - ms(1));
    const draw = isolates ? drawIsolation : drawBottleneck;
    return draw(context, messages, replicas[position % replicas.length]!, interval);
  })
    .flat()
    .filter(({ kind, from }) => from + ms(1) <= end && kinds.some((each) => each === kind))
    .map((spec) => (spec.kind === "reordering" ? { ...spec, acrossRestarts: hasDatagrams } : spec))
    .sort((one, other) => one.from - other.from);
}

/**
 * Separates the pivot from its peers. Meanwhile one kind of their messages may be lost or late, and
 * one of them may restart, perhaps just as the next period isolates the other.
 */
function drawIsolation(
  context: FaultContext,
  messages: readonly string[],
  pivot: string,
  interval: FaultInterval,
): readonly FaultSpec[] {
  const { random, targets, timing } = context;
  const peers = targets.servers.filter((machine) => machine !== pivot);
  const [peer, message] = [pick(random, peers), pick(random, messages)];
  const extras = [
    () => [packetLoss({ share: 1, message, ...interval })],
    () => [delayKind(message, 2 * timing.failover, interval)],
    () => drawRestarts(context, peer, interval, timing.failover),
    () => [
      ...slowDown(context, peer, interval),
      ...stopMachine(peer, toInterval(context, interval.until - ms(1), 0), context),
    ],
  ];
  return [
    cut({ groups: [[pivot], peers], ...interval }),
    ...extras.flatMap((draw): readonly FaultSpec[] => (oneIn(random, 5) ? draw() : [])),
  ];
}

/**
 * Delays one or two kinds of message, and drops others on single links. The pivot's links lose the
 * fewest, so quorums tend to overlap only in the pivot, which restarts and must remember its promises.
 */
function drawBottleneck(
  context: FaultContext,
  messages: readonly string[],
  pivot: string,
  interval: FaultInterval,
): readonly FaultSpec[] {
  const { random, targets } = context;
  const length = interval.until - interval.from;
  const delay = ms(Math.ceil(Math.min(maxDelay, length / pick(random, [3, 6])) / 1_000));
  const others = shuffled(
    random,
    targets.servers.filter((machine) => machine !== pivot),
  );
  const sides = [others.slice(0, others.length >> 1), others.slice(others.length >> 1)] as const;
  const pivotLinks = sides
    .filter((side) => side.length > 0)
    .map((side): Between => [[pivot], side]);
  const farLinks = pivotLinks.length === 2 ? [sides] : [];
  const isBridged = oneIn(random, 2);

  const blockOneKind = (between: Between): FaultSpec => {
    const selection = { between, message: pick(random, messages), ...interval };
    return oneIn(random, 4) ? clog(selection) : packetLoss({ share: 1, ...selection });
  };
  const slowKinds = shuffled(random, messages).slice(0, drawInteger(random, 1, 2));
  return [
    ...slowKinds.map((message) => delayKind(message, delay, interval)),
    ...farLinks.map((groups) => (isBridged ? cut({ groups, ...interval }) : blockOneKind(groups))),
    ...pivotLinks.filter(() => oneIn(random, isBridged ? 8 : 2)).map(blockOneKind),
    ...(oneIn(random, 4) ? slowDown(context, pivot, interval) : []),
    ...(isBridged || oneIn(random, 3) ? drawRestarts(context, pivot, interval, delay / 2) : []),
  ];
}

const delayKind = (message: string, delay: number, interval: FaultInterval): FaultSpec =>
  reordering({ share: 1, delay: us(Math.ceil(delay)), message, ...interval });

/** Spares the first flush, without which a restarted replica looks wiped. */
const slowDown = ({ targets }: FaultContext, machine: string, interval: FaultInterval) =>
  interval.from > 0 && listDisks(targets).includes(machine)
    ? [slowDisk({ machine, factor: 20, ...interval })]
    : [];

function drawRestarts(
  context: FaultContext,
  machine: string,
  { from, until }: FaultInterval,
  gap: number,
): readonly FaultSpec[] {
  const meanGap = Math.ceil(Math.max(gap, (until - from) / maxRestartsPerPeriod));
  const nextGap = () => ms(5) + context.random.below(2 * meanGap);
  const faults: FaultSpec[] = [];
  for (let time = from + nextGap(); time < until; time += nextGap())
    faults.push(...stopMachine(machine, toInterval(context, time, 0), context));
  return faults;
}
