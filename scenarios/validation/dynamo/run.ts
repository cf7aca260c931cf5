import { constant, type Distribution } from "../../../sim/kernel/random/distribution.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, seconds, us } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { preferenceList } from "../../../sim/systems/dynamo/preference-list.ts";
import { configure } from "../../../sim/systems/dynamo/settings.ts";
import { dynamo } from "../../../sim/systems/dynamo/system.ts";
import type { Sample } from "../model.ts";
import { client, type Round } from "./client.ts";

export interface DynamoConfig {
  readonly machines: number;
  readonly copies: number;
  readonly reads: number;
  readonly writes: number;
  readonly delay: Distribution;
  readonly after: Duration;
  readonly readsByKeeper: boolean;
}

export interface Reads {
  readonly answered: number;
  /** Those that found what was written before them. */
  readonly fresh: number;
  readonly took: readonly Duration[];
}

/**
 * The whole of Dynamo, with gossip, anti-entropy and read repair, but disks that take no time, as the model
 * of PBS has none. The first machine that keeps a key coordinates its write, and the read one that does not keep
 * it, unless it is to be the same.
 */
export function runDynamo(config: DynamoConfig, { samples, seed }: Sample): Reads {
  const { machines: count, copies, reads, writes, delay, after } = config;
  const changes = { copies, reads, writes };
  const deployment = dynamo(changes).deploy({
    zones: [{ name: "a", machines: count }],
    clients: 1,
  });
  const storage = deployment.machines.filter(({ flush }) => flush !== undefined);
  const machines = storage.map(({ name }) => name as Address);
  const ring = { setup: { machines, members: machines, config: configure(changes) }, joined: "" };
  const rounds = Array.from({ length: samples }, (_, index): Round => {
    const list = preferenceList(ring, `key-${index}`);
    return {
      key: `key-${index}`,
      writeTo: list[0]!,
      readFrom: list.at(config.readsByKeeper ? 0 : -1)!,
    };
  });
  const name = "client" as Address;
  const atOnce = constant(us(0));
  const simulation = createSimulation({
    seed,
    machines: [...storage.map(({ flush: _, ...machine }) => machine), { name, zone: "client" }],
    placements: [
      ...deployment.placements.filter(({ machine }) => machines.includes(machine as Address)),
      place({ address: name, machine: name, role: client, setup: { rounds, after } }),
    ],
    network: {
      withinZone: delay,
      acrossZones: atOnce,
    },
    faults: [],
    mode: "fast",
  });
  const done = (): Reads => simulation.world.playing(client)[0]?.state ?? nothing;
  // Machines gossip for ever: each round takes a tenth of a second and its reads.
  const limit = samples + 10;
  for (let second = 1; second <= limit && done().answered < samples; second += 1) {
    simulation.runUntil(at(seconds(second)));
  }
  const { answered, fresh, took } = done();
  return { answered, fresh, took };
}

const nothing: Reads = { answered: 0, fresh: 0, took: [] };
