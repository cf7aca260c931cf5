import { crash, crashFault } from "../../../sim/faults/crash.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { count, duration } from "../../../sim/parts/setting.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import { meanOf } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";
import { nodeName, runNodes } from "./run.ts";

const settings = {
  interval: duration({
    default: seconds(1),
    least: ms(10),
    meaning: "How often a node gives a sign of life.",
    source: "Gossiper: every second",
  }),
  threshold: count({
    default: 8,
    least: 1,
    most: 50,
    meaning: "phi_convict_threshold: how unlikely a silence must be, as a power of ten.",
    source: "cassandra.yaml",
  }),
  heard: count({
    default: 2_000,
    least: 1,
    most: 10_000,
    meaning: "How many signs of life there have been before the node is gone.",
    source: "a choice",
  }),
};

interface Config {
  readonly interval: Duration;
  readonly threshold: number;
  readonly heard: number;
}

/** Two nodes of Cassandra a sample, one of which loses power: how long the other takes it for alive. */
export const failureDetector: Model<typeof settings, Float64Array> = {
  name: "failure-detector",
  about: "two nodes of Cassandra, one of which loses power",
  usualSamples: 30,
  settings,
  measured: [],
  run(config, { samples, seed }: Sample) {
    const random = streamsOf(seed)("crash");
    const silences = Array.from({ length: samples }, (_, index) =>
      silence(config, seed + index, random.below(config.interval) as Duration),
    );
    // Without the longest the others say too little.
    return silences.includes(undefined)
      ? new Float64Array()
      : Float64Array.from(silences, (each) => each! / config.interval);
  },
  measures: {
    silence: {
      about: "mean silence until a node is taken for dead, in intervals",
      unit: "",
      of: meanOf,
    },
  },
};

/** From the last sign of life that the other node had until it gave up; undefined: it never did. */
function silence(
  { interval, threshold, heard }: Config,
  seed: number,
  phase: Duration,
): Duration | undefined {
  const from = (heard * interval + phase) as Duration;
  const until = (from + 6 * threshold * interval + seconds(6 * threshold)) as Duration;
  const [watcher, gone] = [nodeName(1), nodeName(2)];
  let lastHeard: SimTime | undefined;
  let found: Duration | undefined;
  const observer: Observer = {
    onMessage({ from: sender, to, fate, now }) {
      if (sender === gone && to === watcher && fate === "delivered") lastHeard = now;
    },
    onStep(step, { now }) {
      if (found !== undefined || now < from || lastHeard === undefined) return;
      const effects = step.by(node)?.effects ?? [];
      const isOver = effects.some((each) => each.kind === "mark" && each.name === "node-down");
      if (isOver) found = (now - lastHeard) as Duration;
    },
  };
  runNodes({
    seed,
    nodes: 2,
    changes: { copies: 2, gossipEvery: interval, phiConvictThreshold: threshold },
    until,
    faults: [crashFault(crash({ machine: gone, from, until }))],
    observers: [observer],
  });
  return found;
}
