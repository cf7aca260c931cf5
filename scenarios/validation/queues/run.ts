import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import {
  constant,
  type Distribution,
  exponential,
} from "../../../sim/kernel/random/distribution.ts";
import { meanOf } from "../../../sim/kernel/random/distribution-statistics.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, seconds, us } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import type { Sample } from "../model.ts";
import { pacer, type QueueMessage, server, source } from "./roles.ts";

export interface QueueConfig {
  readonly load: number;
  readonly servers: number;
  readonly cores: number;
  readonly service: Distribution;
  readonly room: number;
  readonly choices: number;
}

/** Lengths in units of the mean time that a job takes. */
export interface Queue {
  /** By job that came: 1 for those that found no room. */
  readonly refused: Float64Array;
  /** Of each job that was served, from coming to going. */
  readonly stays: Float64Array;
  /** Before somebody began with it. */
  readonly waits: Float64Array;
  /** From the first job's coming to the last one's going. */
  readonly length: number;
  /** The number of jobs that are there, summed over time. */
  readonly jobTime: number;
}

const forEver = at(seconds(1e9));

export function runQueue(config: QueueConfig, { samples, seed }: Sample): Queue {
  const { load, servers: count, cores, service, room, choices } = config;
  const unit = meanOf(service);
  const servers = Array.from({ length: count }, (_, index) => `server-${index + 1}` as Address);
  const [coming, pacing] = ["source" as Address, "pacer" as Address];
  const { observer, result } = stopwatch(samples, unit);
  const atOnce = constant(us(0));
  const simulation = createSimulation({
    seed,
    machines: [
      { name: coming, zone: "source" },
      { name: pacing, zone: "pacer" },
      ...servers.map((name) => ({ name, zone: "servers", cores })),
    ],
    placements: [
      place({
        address: coming,
        machine: coming,
        role: source,
        setup: { pacer: pacing, servers, service, jobs: samples, choices, room },
      }),
      place({ address: pacing, machine: pacing, role: pacer, setup: { source: coming } }),
      ...servers.map((address, index) =>
        place({ address, machine: address, role: server, setup: { server: index } }),
      ),
    ],
    network: {
      withinZone: atOnce,
      acrossZones: atOnce,
      pairs: { "pacer>source": exponential({ mean: us(unit / (load * cores * count)) }) },
    },
    faults: cores > 1 ? [jobsMayOvertake] : [],
    mode: "fast",
    observers: [observer],
  });
  simulation.runUntil(forEver);
  return result();
}

/** A link is ordered, through its receiver's processor too; with several cores the textbook's jobs are not. */
const jobsMayOvertake: Fault = {
  name: "jobs-may-overtake",
  about: "servers",
  from: at(us(0)),
  until: forEver,
  machines: [],
  zones: [],
  filter(_from, to, verdict) {
    verdict.unordered = to.zone === "servers";
  },
};

function stopwatch(jobs: number, unit: number) {
  const stays = new Float64Array(jobs);
  const waits = new Float64Array(jobs);
  const refused = new Float64Array(jobs);
  let [came, served] = [0, 0];
  let [here, since, jobTime, first] = [0, 0, 0, 0];
  const change = (now: number, by: number): void => {
    jobTime += here * (now - since);
    since = now;
    here += by;
  };
  const observer: Observer = {
    onMessage({ to, message, sentAt, now }) {
      const sent = message as QueueMessage;
      if (sent.kind === "job") {
        stays[served] = (now - sentAt) / unit;
        waits[served] = (now - sentAt - sent.work) / unit;
        served += 1;
        change(now, -1);
      } else if (sent.kind === "token" && to === "source" && came < jobs) {
        if (came === 0) first = now;
        came += 1;
        change(now, 1);
      }
    },
    onMark(_from, _name, now) {
      refused[came - 1] = 1;
      change(now, -1);
    },
  };
  const result = (): Queue => ({
    refused,
    stays: stays.subarray(0, served),
    waits: waits.subarray(0, served),
    length: (since - first) / unit,
    jobTime: jobTime / unit,
  });
  return { observer, result };
}
