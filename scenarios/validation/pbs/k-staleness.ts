import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { Address, Effects, Role } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, seconds, us } from "../../../sim/kernel/time.ts";
import { count } from "../../../sim/parts/settings/setting.ts";
import { estimateProportion } from "../estimates.ts";
import { type Model, placeOnOwnMachine, type SampleOptions } from "../model.ts";
import { findQuorumError } from "./quorum-settings.ts";
import { type PbsMessage, replica } from "./roles.ts";

interface ClientSetup {
  readonly replicas: readonly Address[];
  readonly reads: number;
  readonly writes: number;
  readonly samples: number;
}

interface ClientState {
  readonly setup: ClientSetup;
  version: number;
  /** Number of responses that the current write or read still needs. */
  awaited: number;
  /** The highest version that the current read has received. */
  newest: number;
  isReading: boolean;
  /** A histogram of reads by the number of versions that they were behind. */
  readonly behind: number[];
}

/**
 * Writes to W random replicas and then reads from R. Nothing else propagates a version (section
 * 3.1).
 */
const client: Role<ClientState, PbsMessage, never, ClientSetup> = {
  name: "k-staleness-client",
  start(_self, setup, _disk, _at, effects) {
    const state = { setup, version: 1, awaited: 0, newest: 0, isReading: false, behind: [] };
    sendToRandomQuorum(state, effects);
    return state;
  },
  handle(state, event, effects) {
    if (event.kind !== "message" || !("version" in event.message)) return;
    if (state.isReading) state.newest = Math.max(state.newest, event.message.version);
    state.awaited -= 1;
    if (state.awaited > 0) return;
    if (state.isReading) {
      const behind = state.version - state.newest;
      state.behind[behind] = (state.behind[behind] ?? 0) + 1;
      if (state.version === state.setup.samples) return;
      state.version += 1;
    }
    state.isReading = !state.isReading;
    sendToRandomQuorum(state, effects);
  },
};

function sendToRandomQuorum(state: ClientState, effects: Effects<PbsMessage, never>): void {
  const { setup, isReading, version } = state;
  state.newest = 0;
  state.awaited = isReading ? setup.reads : setup.writes;
  const candidates = [...setup.replicas];
  for (let sent = 0; sent < state.awaited; sent += 1) {
    const [to] = candidates.splice(effects.pick(candidates.length), 1);
    effects.send(to!, isReading ? { kind: "read" } : { kind: "write", version });
  }
}

const source = "Bailis et al., PVLDB 5(8), 2012, §3.1";

const settings = {
  copies: count({ default: 3, min: 1, meaning: "N: the number of replicas.", source }),
  reads: count({
    default: 1,
    min: 1,
    meaning: "R: the number of replicas that a read contacts.",
    source,
  }),
  writes: count({
    default: 1,
    min: 1,
    meaning: "W: the number of replicas that receive a write.",
    source,
  }),
  versions: count({
    default: 1,
    min: 1,
    meaning: "k: a read counts as fresh if it returns one of the last k versions.",
    source,
  }),
};

type Config = Omit<ClientSetup, "replicas" | "samples"> & { readonly copies: number };

/** Returns a histogram of reads by the number of versions that they were behind. */
function runStaleness({ copies, reads, writes }: Config, { samples, seed }: SampleOptions) {
  const replicas = Array.from({ length: copies }, (_, index) => `replica-${index + 1}` as Address);
  const name = "client" as Address;
  const minimalDelay = constant(us(1));
  const simulation = createSimulation({
    seed,
    machines: [name, ...replicas].map((machine) => ({ name: machine, zone: "a" })),
    placements: [
      placeOnOwnMachine(name, client, { replicas, reads, writes, samples }),
      ...replicas.map((address) => placeOnOwnMachine(address, replica, {})),
    ],
    network: { withinZone: minimalDelay, acrossZones: minimalDelay },
    faults: [],
    mode: "fast",
  });
  // A write and a read take four microseconds together.
  simulation.runUntil(at((samples * us(4) + seconds(1)) as Duration));
  return simulation.world.instancesOf(client)[0]!.state.behind;
}

/** k-staleness: how many versions a read can be behind when quorums do not have to overlap. */
export const kStaleness: Model<typeof settings, readonly number[]> = {
  name: "k-staleness",
  about: "writes to W random replicas, and reads from R random replicas",
  usualSamples: 50_000,
  settings,
  measured: ["versions"],
  refuse: findQuorumError,
  run: runStaleness,
  measures: {
    freshReads: {
      about: "fraction of reads that return one of the last k versions",
      unit: "share",
      of(histogram, { versions }) {
        const sum = (counts: readonly number[]): number =>
          counts.reduce((all, each = 0) => all + each, 0);
        return estimateProportion(sum(histogram.slice(0, versions)), sum(histogram));
      },
    },
  },
};
