/** How each kind of fault is generated at random. */

import { bridge } from "../../sim/faults/bridge.ts";
import { clockDrift } from "../../sim/faults/clock-drift.ts";
import { clockJump } from "../../sim/faults/clock-jump.ts";
import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { clog } from "../../sim/faults/clog.ts";
import { connectionReset } from "../../sim/faults/connection-reset.ts";
import { crash } from "../../sim/faults/crash.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import { duplication } from "../../sim/faults/duplication.ts";
import type { FaultInterval } from "../../sim/faults/fault-interval.ts";
import { kill } from "../../sim/faults/kill.ts";
import type { FaultKindName } from "../../sim/faults/kinds.ts";
import { lostUnsyncedWrites } from "../../sim/faults/lost-unsynced-writes.ts";
import { oneWayPartition } from "../../sim/faults/one-way-cut.ts";
import { packetLoss } from "../../sim/faults/packet-loss.ts";
import { pause } from "../../sim/faults/pause.ts";
import { reordering } from "../../sim/faults/reordering.ts";
import { restart } from "../../sim/faults/restart.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowDisk } from "../../sim/faults/slow-disk.ts";
import { slowLink } from "../../sim/faults/slow-link.ts";
import { tornWrite } from "../../sim/faults/torn-write.ts";
import { wipe } from "../../sim/faults/wipe.ts";
import { zoneOutage } from "../../sim/faults/zone-outage.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../contracts/timing.ts";
import { drawDuration, drawFraction, drawInteger, drawSign, oneIn, pick } from "./draw.ts";
import * as parameters from "./fault-parameters.ts";
import {
  drawBridge,
  drawDirection,
  drawGroups,
  drawLinks,
  type FaultTargets,
  listDisks,
} from "./fault-targets.ts";

interface FaultLimits extends Pick<Timing, "clockStep" | "clockDrift"> {
  readonly delay?: DurationRange;
}

interface DurationRange {
  readonly min: Duration;
  readonly max: Duration;
}

interface DrawInput {
  readonly interval: FaultInterval;
  readonly targets: FaultTargets;
  readonly skewableMachines: readonly string[];
  readonly random: RandomStream;
  readonly limits: FaultLimits;
}

interface RandomFaultRule {
  readonly duration: DurationRange;
  /** The minimum numbers of targets that the deployment must have. */
  readonly needs: Readonly<Partial<Record<"servers" | "storage" | "disks" | "zones", number>>>;
  /** The machines that the fault takes down or whose messages it may drop. */
  readonly disrupts: "target" | "all" | "none";
}

/**
 * In VOPR, partitions last at least 1 to 2 s, crashes and pauses at least 0 to 10 s, and clogs 0 to
 * 5 s on average. Disk faults that only matter in a crash last long, so that a crash is likely to
 * overlap them.
 */
export const randomFaultRules: Readonly<
  Record<FaultKindName, RandomFaultRule> &
    Record<parameters.RandomFaultKind, { readonly draw: (input: DrawInput) => FaultSpec }>
> = {
  crash: {
    duration: { min: ms(200), max: seconds(10) },
    needs: { servers: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      crash({ machine: pick(random, targets.servers), ...interval }),
  },
  restart: {
    duration: { min: ms(0), max: seconds(2) },
    needs: { servers: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      restart({ machine: pick(random, targets.servers), ...interval }),
  },
  pause: {
    duration: { min: ms(50), max: seconds(10) },
    needs: { servers: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      pause({ machine: pick(random, targets.servers), ...interval }),
  },
  wipe: {
    duration: { min: ms(500), max: seconds(5) },
    needs: { storage: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      wipe({ machine: pick(random, targets.storage), ...interval }),
  },
  "zone-outage": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      zoneOutage({ zone: pick(random, targets.zones), ...interval }),
  },
  cut: {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 2 },
    disrupts: "all",
    draw: ({ interval, targets, random }) =>
      networkPartition({ groups: drawGroups(random, targets), ...interval }),
  },
  "one-way-cut": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 2 },
    disrupts: "all",
    draw: ({ interval, targets, random }) => {
      const [senders, receivers] = drawDirection(random, targets);
      return oneWayPartition({ senders, receivers, ...interval });
    },
  },
  bridge: {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 3 },
    disrupts: "all",
    draw: ({ interval, targets, random }) =>
      bridge({ ...drawBridge(random, targets), ...interval }),
  },
  "packet-loss": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 1 },
    disrupts: "all",
    draw: ({ interval, targets, random }) =>
      packetLoss({
        share: drawShare("packet-loss", random),
        ...drawLinks(random, targets),
        ...interval,
      }),
  },
  duplication: {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random }) =>
      duplication({
        share: drawShare("duplication", random),
        ...drawLinks(random, targets),
        ...interval,
      }),
  },
  reordering: {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random, limits }) => {
      const share = drawShare("reordering", random);
      const delay = drawDuration(random, limits.delay ?? parameters.addedDelay);
      return reordering({ share, delay, ...drawLinks(random, targets), ...interval });
    },
  },
  clog: {
    duration: { min: ms(100), max: seconds(5) },
    needs: { zones: 1 },
    disrupts: "all",
    draw: ({ interval, targets, random }) => clog({ ...drawLinks(random, targets), ...interval }),
  },
  "slow-link": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { zones: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random, limits }) => {
      const delay = drawDuration(random, limits.delay ?? parameters.addedDelay);
      const jitter = random.below(delay + 1) as Duration;
      return slowLink({ delay, jitter, ...drawLinks(random, targets), ...interval });
    },
  },
  priorities: {
    duration: { min: ms(100), max: seconds(30) },
    needs: { zones: 1 },
    disrupts: "none",
  },
  "slow-disk": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { disks: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random }) => {
      const { min, max } = parameters.diskFactor;
      const machine = pick(random, listDisks(targets));
      return slowDisk({ machine, factor: drawInteger(random, min, max), ...interval });
    },
  },
  "lost-unsynced-writes": {
    duration: { min: seconds(5), max: seconds(30) },
    needs: { disks: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random }) =>
      lostUnsyncedWrites({
        machine: pick(random, listDisks(targets)),
        confirmedToo: oneIn(random, parameters.lyingDiskOdds),
        ...interval,
      }),
  },
  "torn-write": {
    duration: { min: seconds(5), max: seconds(30) },
    needs: { disks: 1 },
    disrupts: "none",
    draw: ({ interval, targets, random }) =>
      tornWrite({ machine: pick(random, listDisks(targets)), ...interval }),
  },
  "clock-offset": {
    duration: { min: seconds(1), max: seconds(10) },
    needs: { servers: 1 },
    disrupts: "none",
    draw: (input) => clockOffset({ ...drawClockStep(input), ...input.interval }),
  },
  "clock-drift": {
    duration: { min: seconds(1), max: seconds(30) },
    needs: { servers: 1 },
    disrupts: "none",
    draw: ({ interval, targets, skewableMachines, random, limits }) => {
      const machine = pick(random, targets.servers);
      const max = skewableMachines.includes(machine)
        ? parameters.wildClocks.partsPerMillion
        : limits.clockDrift;
      const partsPerMillion = drawSign(random, drawInteger(random, 1, max));
      return clockDrift({ machine, partsPerMillion, ...interval });
    },
  },
  "clock-jump": {
    duration: { min: ms(0), max: ms(0) },
    needs: { servers: 1 },
    disrupts: "none",
    draw: (input) => clockJump({ ...drawClockStep(input), from: input.interval.from }),
  },
  "step-down": { duration: { min: ms(0), max: ms(0) }, needs: { servers: 1 }, disrupts: "target" },
  kill: {
    duration: { min: ms(200), max: seconds(10) },
    needs: { servers: 1 },
    disrupts: "target",
    draw: ({ interval, targets, random }) =>
      kill({ machine: pick(random, targets.servers), ...interval }),
  },
  "connection-reset": {
    duration: { min: ms(50), max: seconds(5) },
    needs: { zones: 1 },
    disrupts: "all",
    draw: ({ interval, targets, random }) =>
      connectionReset({
        share: drawShare("packet-loss", random),
        ...drawLinks(random, targets),
        ...interval,
      }),
  },
};

export const faultDurations = Object.fromEntries(
  Object.entries(randomFaultRules).map(([kind, { duration }]) => [kind, duration]),
) as Readonly<Record<FaultKindName, DurationRange>>;

export function hasTargetFor(kind: FaultKindName, targets: FaultTargets): boolean {
  const { servers = 0, storage = 0, disks = 0, zones = 0 } = randomFaultRules[kind].needs;
  return (
    targets.servers.length >= servers &&
    targets.storage.length >= storage &&
    listDisks(targets).length >= disks &&
    targets.zones.length >= zones
  );
}

/**
 * Draws the target and parameters of a fault with the given kind and interval. `skewableMachines`
 * lists the machines whose clock error may exceed the system's tolerance.
 */
export const drawFault = (
  kind: parameters.RandomFaultKind,
  interval: FaultInterval,
  targets: FaultTargets,
  skewableMachines: readonly string[],
  random: RandomStream,
  limits: FaultLimits = defaultTiming,
): FaultSpec =>
  randomFaultRules[kind].draw({ interval, targets, skewableMachines, random, limits });

const drawShare = (kind: keyof typeof parameters.maxAffectedShare, random: RandomStream): number =>
  drawFraction(random, parameters.maxAffectedShare[kind]);

/**
 * Draws a server and the signed size of a step of its clock. The clock of a skewable machine may
 * exceed the system's tolerance: its step is a base size, doubled a random number of times.
 */
function drawClockStep({ targets, skewableMachines, random, limits }: DrawInput) {
  const { jump, doublings } = parameters.wildClocks;
  const machine = pick(random, targets.servers);
  const size = skewableMachines.includes(machine)
    ? jump * (1 << random.below(doublings + 1))
    : drawInteger(random, 1, limits.clockStep);
  return { machine, by: drawSign(random, size) as Duration };
}
