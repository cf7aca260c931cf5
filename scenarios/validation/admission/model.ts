import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import {
  at,
  type Duration,
  type LocalTime,
  seconds,
  toSeconds,
  us,
} from "../../../sim/kernel/time.ts";
import { count, duration, type Values } from "../../../sim/parts/settings/setting.ts";
import {
  fullBucket,
  type TokenBucket,
  take,
} from "../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { exactEstimate } from "../estimates.ts";
import { type Model, placeOnOwnMachine, type SampleOptions } from "../model.ts";

const source = "Elhemali et al., USENIX ATC 2022, §4.1";

const settings = {
  rate: count({
    default: 100,
    min: 1,
    max: 100_000,
    meaning: "Refill rate of the token bucket, in units per second.",
    source,
  }),
  depth: count({
    default: 1_000,
    min: 1,
    max: 1_000_000_000,
    meaning: "Capacity of the token bucket, in units.",
    source,
  }),
  offered: count({
    default: 200,
    min: 1,
    max: 100_000,
    meaning: "Evenly spaced requests per second, each costing one unit.",
    source: "modeling choice",
  }),
  pause: duration({
    default: seconds(0),
    meaning:
      "Idle time after the first throttled request, before traffic resumes. 0s means no pause.",
    source: "modeling choice",
  }),
};

const maxRequests = 10_000_000;

type Config = Values<typeof settings>;

interface BucketResult {
  /** Time from the start of traffic, or from its resumption, to the first throttled request. */
  readonly untilRefused: Duration | undefined;
  /** The units admitted after throttling started, and the length of that period. */
  readonly afterwards: { readonly units: number; readonly length: Duration };
}

/**
 * The token bucket that DynamoDB's storage nodes and routers use for admission control, with a
 * single client.
 */
export const tokenBucket: Model<typeof settings, BucketResult> = {
  name: "token-bucket",
  about: "requests admitted or throttled by a DynamoDB token bucket",
  usualSamples: 2_000,
  settings,
  measured: [],
  refuse({ rate, depth, offered }) {
    if (offered <= rate)
      return `the offered rate must exceed the refill rate of ${rate} per second, got ${offered}`;
    return (depth * offered) / (offered - rate) > maxRequests
      ? `the bucket must run empty within ${maxRequests} requests: lower the depth or raise the offered rate`
      : undefined;
  },
  run: runBucket,
  measures: {
    untilRefused: {
      about: "time until the first request is throttled",
      unit: "s",
      of: ({ untilRefused }) =>
        untilRefused === undefined ? undefined : exactEstimate(toSeconds(untilRefused)),
    },
    admittedAfterwards: {
      about: "units admitted per second after throttling starts",
      unit: "",
      of: ({ afterwards: { units, length } }) =>
        length === 0 ? undefined : exactEstimate(units / toSeconds(length)),
    },
  },
};

interface BucketState {
  readonly config: Config;
  readonly bucket: TokenBucket;
  /** Requests still to send after the first throttled one. */
  remainingRequests: number;
  /** When traffic started, or when it resumed after the pause. */
  trafficStartedAt: LocalTime;
  /** True once the pause has been taken, or if none is configured. */
  hasPaused: boolean;
  /** The time of the first throttled request after `trafficStartedAt`. */
  throttledAt: LocalTime | undefined;
  lastRequestAt: LocalTime;
  admittedAfterThrottle: number;
}

/** A role that owns the bucket and generates its own requests, one for each timer event. */
const bucketRole: Role<BucketState, never, never, { config: Config; requests: number }> = {
  name: "gate",
  start(_self, { config, requests }, _disk, now, effects) {
    effects.setTimer("request", us(1), us(1));
    return {
      config,
      bucket: fullBucket(config.rate, config.depth, now),
      remainingRequests: requests,
      trafficStartedAt: now,
      hasPaused: config.pause === 0,
      throttledAt: undefined,
      lastRequestAt: now,
      admittedAfterThrottle: 0,
    };
  },
  handle(state, { at: now }, effects) {
    const { offered, pause } = state.config;
    const isAdmitted = take(state.bucket, 1, now);
    if (state.throttledAt !== undefined) state.remainingRequests -= 1;
    state.lastRequestAt = now;
    let wait = us(1_000_000 / offered);
    if (isAdmitted && state.throttledAt !== undefined) state.admittedAfterThrottle += 1;
    else if (!isAdmitted && !state.hasPaused) {
      state.hasPaused = true;
      state.trafficStartedAt = (now + pause) as LocalTime;
      wait = pause;
    } else if (!isAdmitted) state.throttledAt ??= now;
    if (state.remainingRequests > 0) effects.setTimer("request", wait, wait);
  },
};

function runBucket(config: Config, { samples, seed }: SampleOptions): BucketResult {
  const name = "gate" as Address;
  const noDelay = constant(us(0));
  const simulation = createSimulation({
    seed,
    machines: [{ name, zone: "a" }],
    placements: [placeOnOwnMachine(name, bucketRole, { config, requests: samples })],
    network: { withinZone: noDelay, acrossZones: noDelay },
    faults: [],
    mode: "fast",
  });
  simulation.runUntil(at(seconds(1e9)));
  const { state } = simulation.world.instancesOf(bucketRole)[0]!;
  const { throttledAt, trafficStartedAt, lastRequestAt, admittedAfterThrottle } = state;
  const since = throttledAt ?? lastRequestAt;
  return {
    untilRefused:
      throttledAt === undefined ? undefined : ((throttledAt - trafficStartedAt) as Duration),
    afterwards: { units: admittedAfterThrottle, length: (lastRequestAt - since) as Duration },
  };
}
