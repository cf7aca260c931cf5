import type { MessageRecord, Observer } from "../../../sim/kernel/observer.ts";
import { constant, type Distribution, shifted } from "../../../sim/kernel/random/distribution.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, seconds, us } from "../../../sim/kernel/time.ts";
import { type NetworkSpec, place } from "../../../sim/kernel/topology.ts";
import type { Sample } from "../model.ts";
import { type PbsMessage, reader, replica, writer } from "./roles.ts";

export interface PbsConfig {
  readonly copies: number;
  readonly writes: number;
  readonly writeDelay: Distribution;
  readonly acknowledgeDelay: Distribution;
  readonly readDelay: Distribution;
  readonly respondDelay: Distribution;
  /** The writer is one of the replicas: to that one its messages take no time. */
  readonly writerKeepsCopy: boolean;
  /** Above 0, each replica is in a data centre of its own, so far from the others. */
  readonly dataCentresApart: Duration;
}

/** One value a write, in ms. */
export interface Trials {
  readonly writeLatency: Float64Array;
  /** For R of 1 and up: until R replicas have responded. */
  readonly readLatency: readonly Float64Array[];
  /**
   * For R of 1 and up: how much later the read should have begun to see the write. Replicas that
   * answer first do so whenever it begins, so one read tells for every wait whether it is long enough.
   */
  readonly neededWait: readonly Float64Array[];
}

export function runTrials(config: PbsConfig, { samples, seed }: Sample): Trials {
  const { copies, writes, dataCentresApart } = config;
  const named = (role: string, count: number): readonly Address[] =>
    Array.from({ length: count }, (_, index) => `${role}-${index + 1}` as Address);
  const replicas = named("replica", copies);
  // Replicas are alike: that the writer stays where it is and the reader does not comes to the same.
  const readers = named("reader", dataCentresApart > 0 ? copies : 1);
  const writing = "writer" as Address;
  const { trials, observer } = stopwatch(replicas, samples);
  const simulation = createSimulation({
    seed,
    machines: [writing, ...readers, ...replicas].map((name) => ({ name, zone: name })),
    placements: [
      place({
        address: writing,
        machine: writing,
        role: writer,
        setup: { replicas, readers, writes, samples },
      }),
      ...readers.map((address) =>
        place({ address, machine: address, role: reader, setup: { replicas } }),
      ),
      ...replicas.map((address) => place({ address, machine: address, role: replica, setup: {} })),
    ],
    network: networkOf(config, writing, readers, replicas),
    faults: [],
    mode: "fast",
    observers: [observer],
  });
  simulation.runUntil(at(seconds(1e9)));
  return trials;
}

/** The writer is with the first replica, each reader with the one of its number. */
function networkOf(
  config: PbsConfig,
  writing: Address,
  readers: readonly Address[],
  replicas: readonly Address[],
): NetworkSpec {
  const atOnce = constant(us(0));
  const { dataCentresApart: by, writeDelay, acknowledgeDelay, readDelay, respondDelay } = config;
  const over = (delay: Distribution, isNear: boolean): Distribution =>
    isNear || by === 0 ? delay : shifted({ by, of: delay });
  const pairs: Record<string, Distribution> = {};
  for (const [index, replica] of replicas.entries()) {
    const isNear = index === 0;
    const isOwn = isNear && config.writerKeepsCopy;
    pairs[`${writing}>${replica}`] = isOwn ? atOnce : over(writeDelay, isNear);
    pairs[`${replica}>${writing}`] = isOwn ? atOnce : over(acknowledgeDelay, isNear);
    for (const [place, reader] of readers.entries()) {
      pairs[`${reader}>${replica}`] = over(readDelay, place === index);
      pairs[`${replica}>${reader}`] = over(respondDelay, place === index);
    }
  }
  return { withinZone: atOnce, acrossZones: atOnce, pairs };
}

/** Takes the times of every trial from its messages. */
function stopwatch(
  replicas: readonly Address[],
  samples: number,
): { readonly trials: Trials; readonly observer: Observer } {
  const copies = replicas.length;
  const places = new Map(replicas.map((address, index) => [address, index]));
  const listsOf = () => replicas.map(() => new Float64Array(samples));
  const trials = {
    writeLatency: new Float64Array(samples),
    readLatency: listsOf(),
    neededWait: listsOf(),
  };
  const written = new Float64Array(copies);
  const readAt = new Float64Array(copies);
  const first: number[] = [];
  let [trial, arrived, answered] = [0, 0, 0];

  const finish = (): void => {
    let needed = Number.POSITIVE_INFINITY;
    for (const [responses, index] of first.entries()) {
      needed = Math.min(needed, written[index]! - readAt[index]!);
      trials.neededWait[responses]![trial] = Math.max(0, needed) / 1_000;
    }
    first.length = 0;
    arrived = 0;
    trial += 1;
  };

  const onMessage = ({ from, to, message, sentAt, now }: MessageRecord): void => {
    const { kind } = message as PbsMessage;
    if (kind === "write") {
      written[places.get(to)!] = now;
      if (arrived++ === 0) begun = sentAt;
    } else if (kind === "read") readAt[places.get(to)!] = now;
    else if (kind === "answered") {
      answered = now;
      trials.writeLatency[trial] = (now - begun) / 1_000;
    } else if (kind === "respond") {
      trials.readLatency[first.length]![trial] = (now - answered) / 1_000;
      first.push(places.get(from)!);
    } else return;
    if (arrived === copies && first.length === copies) finish();
  };
  let begun = 0;
  return { trials, observer: { onMessage } };
}
