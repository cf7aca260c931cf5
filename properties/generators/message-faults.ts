/**
 * Faults on the messages between servers, combined with restarts. Each fault lasts for a whole
 * period, so it affects several requests. A period centers on one replica, the pivot.
 */

import { clog } from "../../sim/faults/clog.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import type { FaultInterval } from "../../sim/faults/fault-interval.ts";
import type { Between } from "../../sim/faults/field.ts";
import { oneWayPartition } from "../../sim/faults/one-way-cut.ts";
import { packetLoss } from "../../sim/faults/packet-loss.ts";
import { pause } from "../../sim/faults/pause.ts";
import { reordering } from "../../sim/faults/reordering.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowDisk } from "../../sim/faults/slow-disk.ts";
import { slowLink } from "../../sim/faults/slow-link.ts";
import { type Duration, ms, us } from "../../sim/kernel/time.ts";
import { type FaultContext, listReplicas, toInterval } from "./dense-faults.ts";
import { drawInteger, oneIn, pick, shuffled } from "./draw.ts";
import { listDisks } from "./fault-targets.ts";
import { stopMachine } from "./step-faults.ts";

export const messageFaultForms = ["isolations", "races"] as const;
export type MessageFaultForm = (typeof messageFaultForms)[number];

export interface MessageFaultOptions {
  /** The types of message that the servers send to each other, at least one. */
  readonly messages: readonly string[];
  readonly hasDatagrams: boolean;
  readonly form: MessageFaultForm;
}

/** A request that takes a few delayed steps should still meet the client's timeout. */
const maxDelay = ms(100);
const maxPeriods = 20;
const maxRestartsPerPeriod = 12;

const roundUpToMs = (microseconds: number): Duration => ms(Math.ceil(microseconds / 1_000));

/** The isolation moves after each period. A workload can aim its requests at those moments. */
export const getIsolationPeriod = (failover: number): Duration =>
  ms(Math.max(4, Math.ceil((2 * failover) / 1_000)));

/** The faults that prepare the next isolation start this long before it. */
export const getHandoverTime = (failover: number): Duration => roundUpToMs(failover / 12);

export function drawMessageFaults(
  context: FaultContext,
  { messages, hasDatagrams, form }: MessageFaultOptions,
): readonly FaultSpec[] {
  const { end, kinds } = context;
  const draw = form === "isolations" ? drawIsolations : drawRaces;
  return draw(context, messages)
    .filter(({ kind, from }) => from + ms(1) <= end && kinds.some((each) => each === kind))
    .map((spec) => (spec.kind === "reordering" ? { ...spec, acrossRestarts: hasDatagrams } : spec))
    .sort((one, other) => one.from - other.from);
}

/** Consecutive pivots differ. */
function drawPivots(context: FaultContext, count: number): readonly string[] {
  const { random } = context;
  const replicas = listReplicas(context);
  let position = random.below(replicas.length);
  return Array.from({ length: count }, () => {
    position += drawInteger(random, 1, Math.max(1, replicas.length - 1));
    return replicas[position % replicas.length]!;
  });
}

type Isolation = (pivot: string, peers: readonly string[], interval: FaultInterval) => FaultSpec;

const partition: Isolation = (pivot, peers, interval) =>
  networkPartition({ groups: [[pivot], peers], ...interval });

/** The delay is most of the period, so the pivot acts on old responses during the failover. */
const delayLinks: Isolation = (pivot, peers, interval) => {
  const delay = roundUpToMs(((interval.until - interval.from) * 5) / 7);
  return slowLink({ between: [[pivot], peers], delay, jitter: us(delay >> 2), ...interval });
};

const isolations: readonly Isolation[] = [
  partition,
  partition,
  partition,
  delayLinks,
  delayLinks,
  (pivot, peers, interval) => oneWayPartition({ senders: [pivot], receivers: peers, ...interval }),
  (pivot, peers, interval) => oneWayPartition({ senders: peers, receivers: [pivot], ...interval }),
  (pivot, peers, interval) =>
    networkPartition({ groups: [[pivot], peers.slice(0, 1)], ...interval }),
  (machine, _peers, interval) => pause({ machine, ...interval }),
];

/**
 * Separates one pivot after another from its peers. The quorums before and after such a handover may
 * share only one server, which often restarts just then. A run repeats a few of the possible faults,
 * because all of them together would prevent progress (swarm testing).
 */
function drawIsolations(context: FaultContext, messages: readonly string[]): readonly FaultSpec[] {
  const { random, timing, intensity, end } = context;
  const period = Math.max(
    getIsolationPeriod(timing.failover / intensity),
    ms(Math.floor(end / 1_000 / maxPeriods)),
  );
  const handover = getHandoverTime(timing.failover);
  const runIsolations = [partition, pick(random, isolations)];
  const [restarts, degrades, losesType, delaysType] = [2, 4, 4, 4].map((odds) =>
    oneIn(random, odds),
  );
  const pivots = drawPivots(context, Math.max(1, Math.round(end / period)));
  return pivots.flatMap((pivot, index) => {
    // The system needs the first period to start, unless the run has no other.
    if (index === 0 && pivots.length > 2) return [];
    const from = index * period;
    const interval = toInterval(context, from, period - ms(1));
    const peers = shufflePeers(context, pivot);
    // This server is in the majority both before and after the handover.
    const sharedPeer = peers.find((peer) => peer !== pivots[index - 1]);
    const faults = [pick(random, runIsolations)(pivot, peers, interval)];
    if (restarts && sharedPeer !== undefined && from > handover) {
      const before = toInterval(context, from - handover, handover);
      if (oneIn(random, 2)) faults.push(...slowDownDisk(context, sharedPeer, before, 200));
      faults.push(...stopMachine(sharedPeer, toInterval(context, from - ms(1), 0), context));
    }
    // A link that slows down before it fails has old messages in flight during the failover.
    if (degrades && from >= period) {
      const delay = roundUpToMs(timing.failover * pick(random, [0.4, 0.55]));
      const before = toInterval(context, Math.max(0, from - 1.5 * delay), 1.5 * delay);
      faults.push(slowLink({ between: [[pivot], peers], delay, jitter: us(0), ...before }));
    }
    if (losesType && oneIn(random, 2))
      faults.push(packetLoss({ share: 1, message: pick(random, messages), ...interval }));
    if (delaysType && oneIn(random, 2)) {
      const delay = timing.failover * pick(random, [0.25, 2]);
      faults.push(delayMessageType(pick(random, messages), delay, interval));
    }
    return faults;
  });
}

/** The links of one period. The servers other than the pivot form two sides. */
interface RacePeriod {
  readonly pivot: string;
  readonly interval: FaultInterval;
  readonly pivotLinks: readonly Between[];
  /** The link between the sides. It is absent if there are fewer than three servers. */
  readonly crossLinks: readonly Between[];
  /** Stretches an exchange, so that other requests and restarts fall between its phases. */
  readonly delay: Duration;
}

type Race = (context: FaultContext, period: RacePeriod, messages: readonly string[]) => FaultSpec[];

/** Quorums overlap only in the pivot, which restarts and must remember its promises. */
const bridgeSides: Race = (context, { pivot, interval, crossLinks, delay }) => [
  reordering({ share: 1, delay, between: listServerLinks(context), ...interval }),
  ...crossLinks.map((groups) => networkPartition({ groups, ...interval })),
  ...(oneIn(context.random, 2) ? slowDownDisk(context, pivot, interval, 20) : []),
  ...drawRestarts(context, pivot, interval, delay),
];

/** Any message may be lost, and some of the pivot's arrive during a later exchange. */
const loseAndReorder: Race = (context, { interval, pivotLinks, delay }) => {
  const between = listServerLinks(context);
  return [
    reordering({ share: 1, delay, between, ...interval }),
    packetLoss({ share: pick(context.random, [0.15, 0.3, 0.3]), between, ...interval }),
    ...pivotLinks.map((link) =>
      reordering({ share: 0.2, delay: us(6 * delay), between: link, ...interval }),
    ),
  ];
};

/** Replicas miss a phase of a request: one message type is late, and some links block a type. */
const blockPhases: Race = (context, period, messages) => {
  const { random } = context;
  const { pivot, interval, pivotLinks, crossLinks, delay } = period;
  const blockOneType = (between: Between): FaultSpec => {
    const selection = { between, message: pick(random, messages), ...interval };
    return oneIn(random, 4) ? clog(selection) : packetLoss({ share: 1, ...selection });
  };
  return [
    delayMessageType(pick(random, messages), 4 * delay, interval),
    ...[...crossLinks, ...pivotLinks.filter(() => oneIn(random, 2))].map(blockOneType),
    ...(oneIn(random, 2) ? drawRestarts(context, pivot, interval, 4 * delay) : []),
  ];
};

/** Makes concurrent requests interleave, at delays that stay below the protocol's timeouts. */
function drawRaces(context: FaultContext, messages: readonly string[]): readonly FaultSpec[] {
  const { random, timing, intensity, end } = context;
  const planned = timing.failover * pick(random, [3, 6]);
  const count = Math.min(Math.ceil((intensity * end) / planned), maxPeriods);
  return drawPivots(context, count).flatMap((pivot, index) => {
    const others = shufflePeers(context, pivot);
    const sides = [others.slice(0, others.length >> 1), others.slice(others.length >> 1)] as const;
    const pivotLinks = sides
      .filter((side) => side.length > 0)
      .map((side): Between => [[pivot], side]);
    const delay = Math.min(maxDelay, timing.failover * pick(random, [0.06, 0.12, 0.2]));
    const period = {
      pivot,
      interval: toInterval(context, (index * end) / count, end / count - ms(1)),
      pivotLinks,
      crossLinks: pivotLinks.length === 2 ? [sides] : [],
      delay: roundUpToMs(delay),
    };
    const races = [bridgeSides, bridgeSides, loseAndReorder, loseAndReorder, blockPhases];
    return pick(random, races)(context, period, messages);
  });
}

function shufflePeers({ random, targets }: FaultContext, pivot: string): readonly string[] {
  const peers = targets.servers.filter((machine) => machine !== pivot);
  return shuffled(random, peers);
}

const listServerLinks = ({ targets: { servers } }: FaultContext): Between => [servers, servers];

const delayMessageType = (message: string, delay: number, interval: FaultInterval): FaultSpec =>
  reordering({ share: 1, delay: us(Math.ceil(delay)), message, ...interval });

/** Never slows a disk from time 0: a replica that restarts before its first flush looks wiped. */
function slowDownDisk(context: FaultContext, machine: string, span: FaultInterval, factor: number) {
  const canSlowDown = span.from > 0 && listDisks(context.targets).includes(machine);
  return canSlowDown ? [slowDisk({ machine, factor, ...span })] : [];
}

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
