import { bridge } from "../../sim/faults/bridge.ts";
import { clockDrift } from "../../sim/faults/clock-drift.ts";
import { clockJump } from "../../sim/faults/clock-jump.ts";
import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { clog } from "../../sim/faults/clog.ts";
import { crash } from "../../sim/faults/crash.ts";
import { cut } from "../../sim/faults/cut.ts";
import { duplication } from "../../sim/faults/duplication.ts";
import type { FaultInterval } from "../../sim/faults/fault-interval.ts";
import { lostUnsyncedWrites } from "../../sim/faults/lost-unsynced-writes.ts";
import { oneWayCut } from "../../sim/faults/one-way-cut.ts";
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
import { assertNever } from "../../sim/kernel/assert.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../timing.ts";
import { drawDuration, drawFraction, drawInteger, drawSign, oneIn, pick } from "./draw.ts";
import * as parameters from "./fault-parameters.ts";
import {
  drawBridge,
  drawDirection,
  drawGroups,
  drawLinks,
  type FaultTargets,
} from "./fault-targets.ts";

interface FaultLimits extends Pick<Timing, "clockStep" | "clockDrift"> {
  /** The range of added message delays. */
  readonly delay?: { readonly min: Duration; readonly max: Duration };
}

/**
 * Draws the target and parameters of a fault with the given kind and interval. `wild` lists the
 * machines whose clock error may exceed the system's tolerance.
 */
export function drawFault(
  kind: parameters.RandomFaultKind,
  interval: FaultInterval,
  targets: FaultTargets,
  wild: readonly string[],
  random: RandomStream,
  limits: FaultLimits = defaultTiming,
): FaultSpec {
  const server = () => pick(random, targets.servers);
  const disk = () => pick(random, targets.storage);
  const links = () => drawLinks(random, targets);
  switch (kind) {
    case "crash":
      return crash({ machine: server(), ...interval });
    case "restart":
      return restart({ machine: server(), ...interval });
    case "pause":
      return pause({ machine: server(), ...interval });
    case "wipe":
      return wipe({ machine: disk(), ...interval });
    case "zone-outage":
      return zoneOutage({ zone: pick(random, targets.zones), ...interval });
    case "cut":
      return cut({ groups: drawGroups(random, targets), ...interval });
    case "one-way-cut":
      return drawOneWayCut(interval, targets, random);
    case "bridge":
      return bridge({ ...drawBridge(random, targets), ...interval });
    case "packet-loss":
      return packetLoss({ share: drawShare(kind, random), ...links(), ...interval });
    case "duplication":
      return duplication({ share: drawShare(kind, random), ...links(), ...interval });
    case "reordering":
      return drawReordering(interval, targets, random, limits);
    case "clog":
      return clog({ ...links(), ...interval });
    case "slow-link":
      return drawSlowLink(interval, targets, random, limits);
    case "slow-disk":
      return drawSlowDisk(interval, disk(), random);
    case "lost-unsynced-writes":
      return drawLoss(interval, disk(), random);
    case "torn-write":
      return tornWrite({ machine: disk(), ...interval });
    case "clock-offset":
      return drawOffset(interval, server(), wild, random, limits);
    case "clock-drift":
      return drawDrift(interval, server(), wild, random, limits);
    case "clock-jump":
      return drawJump(interval, server(), wild, random, limits);
    default:
      return assertNever(kind);
  }
}

const drawShare = (kind: keyof typeof parameters.maxAffectedShare, random: RandomStream): number =>
  drawFraction(random, parameters.maxAffectedShare[kind]);

function drawOneWayCut(
  interval: FaultInterval,
  targets: FaultTargets,
  random: RandomStream,
): FaultSpec {
  const [senders, receivers] = drawDirection(random, targets);
  return oneWayCut({ senders, receivers, ...interval });
}

function drawReordering(
  interval: FaultInterval,
  targets: FaultTargets,
  random: RandomStream,
  limits: FaultLimits,
): FaultSpec {
  const share = drawShare("reordering", random);
  const delay = drawDuration(random, limits.delay ?? parameters.addedDelay);
  return reordering({ share, delay, ...drawLinks(random, targets), ...interval });
}

function drawSlowLink(
  interval: FaultInterval,
  targets: FaultTargets,
  random: RandomStream,
  limits: FaultLimits,
): FaultSpec {
  const delay = drawDuration(random, limits.delay ?? parameters.addedDelay);
  const jitter = random.below(delay + 1) as Duration;
  return slowLink({ delay, jitter, ...drawLinks(random, targets), ...interval });
}

function drawSlowDisk(interval: FaultInterval, machine: string, random: RandomStream): FaultSpec {
  const { min, max } = parameters.diskFactor;
  return slowDisk({ machine, factor: drawInteger(random, min, max), ...interval });
}

/**
 * Draws a fault that loses unflushed writes. With `confirmedToo`, the disk also loses writes that
 * it reported as flushed.
 */
function drawLoss(interval: FaultInterval, machine: string, random: RandomStream): FaultSpec {
  return lostUnsyncedWrites({
    machine,
    confirmedToo: oneIn(random, parameters.lyingDiskOdds),
    ...interval,
  });
}

function drawOffset(
  interval: FaultInterval,
  machine: string,
  wild: readonly string[],
  random: RandomStream,
  limits: FaultLimits,
): FaultSpec {
  return clockOffset({
    machine,
    by: drawStep(wild.includes(machine), random, limits),
    ...interval,
  });
}

function drawJump(
  { from }: FaultInterval,
  machine: string,
  wild: readonly string[],
  random: RandomStream,
  limits: FaultLimits,
): FaultSpec {
  return clockJump({ machine, by: drawStep(wild.includes(machine), random, limits), from });
}

/**
 * Draws the signed size of a clock step. A `wild` clock may exceed the system's tolerance: its step
 * is a base size, doubled a random number of times.
 */
function drawStep(wild: boolean, random: RandomStream, limits: FaultLimits): Duration {
  const { wildClocks } = parameters;
  let size = wildClocks.jump as number;
  if (wild) for (let left = random.below(wildClocks.doublings + 1); left > 0; left -= 1) size *= 2;
  else size = drawInteger(random, 1, limits.clockStep);
  return drawSign(random, size) as Duration;
}

function drawDrift(
  interval: FaultInterval,
  machine: string,
  wild: readonly string[],
  random: RandomStream,
  limits: FaultLimits,
): FaultSpec {
  const { wildClocks } = parameters;
  const max = wild.includes(machine) ? wildClocks.partsPerMillion : limits.clockDrift;
  const partsPerMillion = drawSign(random, drawInteger(random, 1, max));
  return clockDrift({ machine, partsPerMillion, ...interval });
}
