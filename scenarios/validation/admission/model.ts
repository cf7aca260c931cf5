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
import { place } from "../../../sim/kernel/topology.ts";
import { count, duration } from "../../../sim/parts/setting.ts";
import {
  fullBucket,
  type TokenBucket,
  take,
} from "../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { exactly } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";

const source = "Elhemali et al., USENIX ATC 2022, §4.1";

const settings = {
  rate: count({
    default: 100,
    least: 1,
    most: 100_000,
    meaning: "Units that flow in a second.",
    source,
  }),
  depth: count({
    default: 1_000,
    least: 1,
    most: 1_000_000_000,
    meaning: "Units that it holds.",
    source,
  }),
  offered: count({
    default: 200,
    least: 1,
    most: 100_000,
    meaning: "Requests a second, evenly spaced, of one unit each.",
    source: "a choice",
  }),
  pause: duration({
    default: seconds(0),
    meaning: "How long nobody asks after the first refusal; then they begin anew. 0s: they go on.",
    source: "a choice",
  }),
};

const mostRequests = 10_000_000;

interface Config {
  readonly rate: number;
  readonly depth: number;
  readonly offered: number;
  readonly pause: Duration;
}

interface Admitted {
  /** Since they began, or began anew. */
  readonly untilRefused: Duration | undefined;
  readonly afterwards: { readonly units: number; readonly length: Duration };
}

/** The bucket that DynamoDB's storage nodes and routers admit requests by, with one client before it. */
export const tokenBucket: Model<typeof settings, Admitted> = {
  name: "token-bucket",
  about: "requests that a token bucket of DynamoDB admits or refuses",
  usualSamples: 2_000,
  settings,
  measured: [],
  refuse({ rate, depth, offered }) {
    if (offered <= rate) return `expected more than ${rate} requests a second, got ${offered}`;
    return (depth * offered) / (offered - rate) > mostRequests
      ? `expected the bucket to be empty after ${mostRequests} requests at most`
      : undefined;
  },
  run: runBucket,
  measures: {
    untilRefused: {
      about: "how long all requests are admitted",
      unit: "s",
      of: ({ untilRefused }) =>
        untilRefused === undefined ? undefined : exactly(toSeconds(untilRefused)),
    },
    admittedAfterwards: {
      about: "units admitted a second from then on",
      unit: "",
      of: ({ afterwards: { units, length } }) =>
        length === 0 ? undefined : exactly(units / toSeconds(length)),
    },
  },
};

interface GateState {
  readonly config: Config;
  readonly bucket: TokenBucket;
  /** Requests after the first refusal that are still to come. */
  left: number;
  begunAt: LocalTime;
  hasPaused: boolean;
  refusedAt: LocalTime | undefined;
  lastAt: LocalTime;
  admittedSince: number;
}

/** Asks itself: a request is a timer. */
const gate: Role<GateState, never, never, { readonly config: Config; readonly requests: number }> =
  {
    name: "gate",
    start(_self, { config, requests }, _disk, now, effects) {
      effects.setTimer("request", us(1), us(1));
      return {
        config,
        bucket: fullBucket(config.rate, config.depth, now),
        left: requests,
        begunAt: now,
        hasPaused: config.pause === 0,
        refusedAt: undefined,
        lastAt: now,
        admittedSince: 0,
      };
    },
    handle(state, { at: now }, effects) {
      const { offered, pause } = state.config;
      const isAdmitted = take(state.bucket, 1, now);
      if (state.refusedAt !== undefined) state.left -= 1;
      state.lastAt = now;
      let wait = us(1_000_000 / offered);
      if (isAdmitted && state.refusedAt !== undefined) state.admittedSince += 1;
      else if (!isAdmitted && !state.hasPaused) {
        state.hasPaused = true;
        state.begunAt = (now + pause) as LocalTime;
        wait = pause;
      } else if (!isAdmitted) state.refusedAt ??= now;
      if (state.left > 0) effects.setTimer("request", wait, wait);
    },
  };

function runBucket(config: Config, { samples, seed }: Sample): Admitted {
  const name = "gate" as Address;
  const atOnce = constant(us(0));
  const simulation = createSimulation({
    seed,
    machines: [{ name, zone: "a" }],
    placements: [
      place({ address: name, machine: name, role: gate, setup: { config, requests: samples } }),
    ],
    network: { withinZone: atOnce, acrossZones: atOnce },
    faults: [],
    mode: "fast",
  });
  simulation.runUntil(at(seconds(1e9)));
  const { refusedAt, begunAt, lastAt, admittedSince } = simulation.world.playing(gate)[0]!.state;
  const since = refusedAt ?? lastAt;
  return {
    untilRefused: refusedAt === undefined ? undefined : ((refusedAt - begunAt) as Duration),
    afterwards: { units: admittedSince, length: (lastAt - since) as Duration },
  };
}
