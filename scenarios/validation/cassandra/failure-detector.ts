import { crash, crashFault } from "../../../sim/faults/crash.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { count, duration, type Values } from "../../../sim/parts/settings/setting.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { estimateMean } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import { nodeName, runNodes } from "./run.ts";

const settings = {
  interval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "Interval between a node's heartbeats.",
    source: "Gossiper: every second",
  }),
  threshold: count({
    default: 8,
    min: 1,
    max: 50,
    meaning:
      "phi_convict_threshold: a node is marked down when the probability of its silence falls below 10^-threshold.",
    source: "cassandra.yaml",
  }),
  heard: count({
    default: 2_000,
    min: 1,
    max: 10_000,
    meaning: "Number of heartbeats received before the node crashes.",
    source: "modeling choice",
  }),
};

type Config = Values<typeof settings>;

/**
 * Each sample runs two Cassandra nodes, crashes one, and measures how long the other still
 * considers it alive.
 */
export const failureDetector: Model<typeof settings, Float64Array> = {
  name: "failure-detector",
  about: "two Cassandra nodes, one of which crashes",
  usualSamples: 30,
  settings,
  measured: [],
  run(config, { samples, seed }: SampleOptions) {
    const random = createStreams(seed)("crash");
    const detectionTimes = Array.from({ length: samples }, (_, index) =>
      measureDetectionTime(config, seed + index, random.below(config.interval) as Duration),
    );
    // If any crash went undetected, the remaining samples would underestimate the mean.
    return detectionTimes.includes(undefined)
      ? new Float64Array()
      : Float64Array.from(detectionTimes, (each) => each! / config.interval);
  },
  measures: {
    silence: {
      about: "mean time without a heartbeat until a node is marked down, in heartbeat intervals",
      unit: "",
      of: estimateMean,
    },
  },
};

/**
 * Measures the time from the last heartbeat received until the node is marked down. Returns
 * undefined if it never is.
 */
function measureDetectionTime(
  { interval, threshold, heard: heartbeatCount }: Config,
  seed: number,
  phase: Duration,
): Duration | undefined {
  const from = (heartbeatCount * interval + phase) as Duration;
  // Run well past the expected detection time, which is about 2.3 * `threshold` intervals.
  const until = (from + 6 * threshold * interval + seconds(6 * threshold)) as Duration;
  const [watcher, crashed] = [nodeName(1), nodeName(2)];
  let lastHeard: SimTime | undefined;
  let detectionTime: Duration | undefined;
  const observer: Observer = {
    onMessage({ from: sender, to, fate, now }) {
      if (sender === crashed && to === watcher && fate === "delivered") lastHeard = now;
    },
    onStep(step, { now }) {
      if (detectionTime !== undefined || now < from || lastHeard === undefined) return;
      const effects = step.by(node)?.effects ?? [];
      const isMarkedDown = effects.some(
        (each) => each.kind === "mark" && each.name === "node-down",
      );
      if (isMarkedDown) detectionTime = (now - lastHeard) as Duration;
    },
  };
  runNodes({
    seed,
    nodes: 2,
    changes: { replicationFactor: 2, gossipInterval: interval, phiConvictThreshold: threshold },
    until,
    faults: [crashFault(crash({ machine: crashed, from, until }))],
    observers: [observer],
  });
  return detectionTime;
}
