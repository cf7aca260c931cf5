import { crash, crashFault } from "../../../sim/faults/crash.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import type { Distribution } from "../../../sim/kernel/random/distribution.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import { mongodb } from "../../../sim/systems/mongodb/system.ts";
import type { Sample } from "../model.ts";

export interface Config {
  readonly members: number;
  readonly latency: Distribution;
  readonly heartbeatEvery: Duration;
  readonly electionTimeout: Duration;
}

export interface FailOver {
  /** For how long the first to stand had had no sign of a primary. */
  readonly silence: Duration;
  /** From the crash until another primary took writes. */
  readonly outage: Duration;
}

/** A replica set a sample, whose primary loses power; undefined where it had no other one in time. */
export function runFailOvers(
  config: Config,
  { samples, seed }: Sample,
): readonly (FailOver | undefined)[] {
  const random = streamsOf(seed)("crash");
  return Array.from({ length: samples }, (_, index) => {
    const phase = random.below(config.heartbeatEvery) as Duration;
    return failOver(config, seed + index, phase);
  });
}

function failOver(config: Config, seed: number, phase: Duration): FailOver | undefined {
  const { members, latency, heartbeatEvery, electionTimeout } = config;
  const deployment = mongodb({ heartbeatEvery, electionTimeout }).deploy({
    zones: [{ name: "a", machines: members }],
    clients: 1,
  });
  // By then the first primary has led for some rounds of heartbeats.
  const from = (seconds(1) + 5 * heartbeatEvery + phase) as Duration;
  const until = (from + 10 * electionTimeout) as Duration;
  const { found, observer } = stopwatch(at(from));
  const simulation = createSimulation({
    seed,
    machines: deployment.machines,
    placements: deployment.placements,
    network: { withinZone: latency, acrossZones: latency },
    faults: [crashFault(crash({ machine: deployment.machines[0]!.name, from, until }))],
    mode: "fast",
    observers: [observer],
  });
  const step = electionTimeout / 10;
  for (let now = from + step; now < until && found.outage === undefined; now += step) {
    simulation.runUntil(at(now as Duration));
  }
  const { silence, outage } = found;
  return silence === undefined || outage === undefined ? undefined : { silence, outage };
}

function stopwatch(crashedAt: SimTime) {
  const found: { silence?: Duration; outage?: Duration } = {};
  const observer: Observer = {
    onStep(step, { now }) {
      if (now < crashedAt || found.outage !== undefined) return;
      const move = step.by(member);
      for (const effect of move?.effects ?? []) {
        if (effect.kind !== "mark") continue;
        const { at: clock, primaryAt } = move!.who.state;
        if (effect.name === "dry-run") found.silence ??= (clock - primaryAt) as Duration;
        if (effect.name === "primary-serves") found.outage = (now - crashedAt) as Duration;
      }
    },
  };
  return { found, observer };
}
