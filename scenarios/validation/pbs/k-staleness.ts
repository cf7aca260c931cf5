import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { Address, Effects, Role } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, seconds, us } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { count } from "../../../sim/parts/setting.ts";
import { shareOf } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";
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
  /** Answers that the write or the read under way has yet to get. */
  awaited: number;
  newest: number;
  isReading: boolean;
  /** How many reads were so many versions behind. */
  readonly behind: number[];
}

/** Writes to W replicas drawn at random, then reads from R; nothing else spreads a version (§3.1). */
const client: Role<ClientState, PbsMessage, never, ClientSetup> = {
  name: "k-staleness-client",
  start(_self, setup, _disk, _at, effects) {
    const state = { setup, version: 1, awaited: 0, newest: 0, isReading: false, behind: [] };
    ask(state, effects);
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
    ask(state, effects);
  },
};

function ask(state: ClientState, effects: Effects<PbsMessage, never>): void {
  const { setup, isReading, version } = state;
  state.newest = 0;
  state.awaited = isReading ? setup.reads : setup.writes;
  const left = [...setup.replicas];
  for (let sent = 0; sent < state.awaited; sent += 1) {
    const [to] = left.splice(effects.pick(left.length), 1);
    effects.send(to!, isReading ? { kind: "read" } : { kind: "write", version });
  }
}

const source = "Bailis et al., PVLDB 5(8), 2012, §3.1";

const settings = {
  copies: count({ default: 3, least: 1, meaning: "N: replicas.", source }),
  reads: count({ default: 1, least: 1, meaning: "R: how many of them a read asks.", source }),
  writes: count({ default: 1, least: 1, meaning: "W: how many of them get a write.", source }),
  versions: count({
    default: 1,
    least: 1,
    meaning: "k: a read is good enough if it finds one of so many last versions.",
    source,
  }),
};

type Config = Omit<ClientSetup, "replicas" | "samples"> & { readonly copies: number };

/** How many reads were behind by no version, by one, by two ... */
function runStaleness({ copies, reads, writes }: Config, { samples, seed }: Sample) {
  const replicas = Array.from({ length: copies }, (_, index) => `replica-${index + 1}` as Address);
  const name = "client" as Address;
  const soon = constant(us(1));
  const simulation = createSimulation({
    seed,
    machines: [name, ...replicas].map((machine) => ({ name: machine, zone: "a" })),
    placements: [
      place({
        address: name,
        machine: name,
        role: client,
        setup: { replicas, reads, writes, samples },
      }),
      ...replicas.map((address) => place({ address, machine: address, role: replica, setup: {} })),
    ],
    network: { withinZone: soon, acrossZones: soon },
    faults: [],
    mode: "fast",
  });
  // A write and a read take four microseconds together.
  simulation.runUntil(at((samples * us(4) + seconds(1)) as Duration));
  return simulation.world.playing(client)[0]!.state.behind;
}

/** k-staleness: how many versions a read may be behind, if quorums need not overlap. */
export const kStaleness: Model<typeof settings, readonly number[]> = {
  name: "k-staleness",
  about: "writes to W replicas drawn at random, and reads from R",
  usualSamples: 50_000,
  settings,
  measured: ["versions"],
  refuse({ copies, reads, writes }) {
    if (copies > 100) return `expected at most 100 copies, got ${copies}`;
    if (reads <= copies && writes <= copies) return undefined;
    return `expected reads and writes of at most ${copies} copies, got ${reads} and ${writes}`;
  },
  run: runStaleness,
  measures: {
    freshReads: {
      about: "share of reads that find one of the last versions",
      unit: "share",
      of(behind, { versions }) {
        const sum = (counts: readonly number[]): number =>
          counts.reduce((all, each = 0) => all + each, 0);
        return shareOf(sum(behind.slice(0, versions)), sum(behind));
      },
    },
  },
};
