import { crash, crashFault } from "../../../sim/faults/crash.ts";
import { kill, killFault } from "../../../sim/faults/kill.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import type { Distribution } from "../../../sim/kernel/random/distribution.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import type { RoutedMongoRequest } from "../../../sim/systems/mongodb/messages.ts";
import { settings } from "../../../sim/systems/mongodb/settings.ts";
import { mongodb } from "../../../sim/systems/mongodb/system.ts";
import type { SampleOptions } from "../model.ts";

export interface Config {
  readonly members: number;
  readonly latency: Distribution;
  readonly heartbeatEvery: Duration;
  readonly electionTimeout: Duration;
  /** Defaults to "crash", which is a power loss. */
  readonly fault?: "crash" | "kill";
}

export interface FailoverTimes {
  /** How long the first candidate had not heard from a primary when it started its election. */
  readonly silence: Duration;
  /** Time from the crash until a new primary accepted writes. */
  readonly outage: Duration;
}

/**
 * Each sample runs a replica set and crashes its primary. A result is undefined if no new primary
 * was elected in time.
 */
export function runFailovers(
  config: Config,
  { samples, seed }: SampleOptions,
): readonly (FailoverTimes | undefined)[] {
  const random = createStreams(seed)("crash");
  return Array.from({ length: samples }, (_, index) => {
    const phase = random.below(config.heartbeatEvery) as Duration;
    return measureFailover(config, seed + index, phase);
  });
}

function measureFailover(config: Config, seed: number, phase: Duration): FailoverTimes | undefined {
  const { members, latency, heartbeatEvery, electionTimeout } = config;
  const deployment = mongodb({ memberHeartbeatInterval: heartbeatEvery, electionTimeout }).deploy({
    zones: [{ name: "a", machines: members }],
    clients: 1,
  });
  // By this time, the first primary has served for several heartbeat rounds. With the defaults, the
  // election timers were last set well before it, so each draws its jitter after the last contact.
  const from = (seconds(1) + 7 * heartbeatEvery + phase) as Duration;
  const until = (from + 10 * electionTimeout + settings.heartbeatTimeout.default) as Duration;
  const downtime = { machine: deployment.machines[0]!.name, from, until };
  const { found, observer } = createFailoverObserver(at(from));
  const simulation = createSimulation({
    seed,
    machines: deployment.machines,
    placements: deployment.placements,
    network: { withinZone: latency, acrossZones: latency, connections: deployment.connections! },
    faults: [config.fault === "kill" ? killFault(kill(downtime)) : crashFault(crash(downtime))],
    mode: "fast",
    observers: [observer],
  });
  // A last write gives all secondaries the same last contact with the primary, as under load.
  simulation.runUntil(at((from - ms(5)) as Duration));
  simulation.tell(downtime.machine as Address, createWrite(deployment.entry.a!));
  const step = electionTimeout / 10;
  for (let now = from + step; now < until && found.outage === undefined; now += step) {
    simulation.runUntil(at(now as Duration));
  }
  const { silence, outage } = found;
  return silence === undefined || outage === undefined ? undefined : { silence, outage };
}

const createWrite = (client: Address): RoutedMongoRequest => ({
  kind: "ask",
  turn: 1,
  client,
  request: {
    kind: "put",
    request: 1 as RequestId,
    key: "x",
    value: 1,
    bytes: 1,
    condition: undefined,
  },
});

function createFailoverObserver(crashedAt: SimTime) {
  const found: { silence?: Duration; outage?: Duration } = {};
  const observer: Observer = {
    onStep(step, { now }) {
      if (now < crashedAt || found.outage !== undefined) return;
      const memberStep = step.by(member);
      for (const effect of memberStep?.effects ?? []) {
        if (effect.kind !== "mark") continue;
        // `primaryAt` is when the member last heard from a primary, on its own clock.
        const { at: clock, primaryAt } = memberStep!.actor.state;
        if (effect.name === "dry-run") found.silence ??= (clock - primaryAt) as Duration;
        if (effect.name === "primary-serves") found.outage = (now - crashedAt) as Duration;
      }
    },
  };
  return { found, observer };
}
