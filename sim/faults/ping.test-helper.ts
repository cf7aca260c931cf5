/**
 * A minimal cluster for testing faults: machines storage-a, storage-b and storage-c in zones a, b
 * and c, and storage-a-2 in zone a. Every 2 ms, each writes a number to its disk and sends it to
 * the others. A message takes 1 ms, a flush takes 5 ms, and a run lasts one second.
 */

import type { MessageRecord } from "../kernel/observer.ts";
import type { Address, AnyMessage, Role } from "../kernel/role.ts";
import { createSimulation, type Simulation } from "../kernel/simulation.ts";
import { at, type Duration, ms, seconds, us } from "../kernel/time.ts";
import { place } from "../kernel/topology.ts";
import { createFault, type FaultSpec } from "./schedule.ts";

/**
 * The fault interval of most tests. It starts and ends between ticks, when no message is in flight.
 */
export const faultWindow = { from: us(301_500), until: us(601_500) };

const machines = ["storage-a", "storage-b", "storage-c", "storage-a-2"].map((name) => ({
  name,
  zone: name.split("-")[1]!,
  flush: { kind: "constant" as const, value: ms(5) },
}));

interface Count extends AnyMessage {
  readonly kind: "count";
  readonly count: number;
}

/** An observation that a role recorded at `at`. Times and clock values are in µs. */
export type Note = { readonly at: number; readonly machine: string } & (
  | { readonly kind: "started"; readonly records: readonly number[]; readonly torn: boolean }
  | { readonly kind: "ticked"; readonly clock: number }
  | { readonly kind: "flushed"; readonly count: number }
);

interface PingSetup {
  readonly peers: readonly Address[];
}

const ping: Role<PingSetup & { count: number }, Count, Count, PingSetup> = {
  name: "ping",
  start(_self, { peers }, disk, _at, effects) {
    const records = disk.records.map(({ count }) => count);
    effects.note({ kind: "started", records, torn: disk.torn !== undefined } as AnyMessage);
    effects.setTimer("tick", ms(2), ms(2));
    return { count: records.at(-1) ?? 0, peers };
  },
  handle(state, event, effects) {
    if (event.kind === "persisted") {
      effects.note({ kind: "flushed", count: event.record.count } as AnyMessage);
    }
    if (event.kind !== "timer") return;
    state.count += 1;
    const count: Count = { kind: "count", count: state.count };
    effects.note({ kind: "ticked", clock: event.at } as AnyMessage);
    effects.persist(count);
    for (const peer of state.peers) effects.send(peer, count);
    effects.setTimer("tick", ms(2), ms(2));
  },
};

export interface PingRun {
  readonly simulation: Simulation;
  /** Delivered, dropped and duplicated messages, in order of delivery or loss. */
  readonly messages: readonly MessageRecord[];
  readonly notes: readonly Note[];
}

interface PingOptions {
  readonly until?: Duration;
  readonly usesTcp?: boolean;
  readonly seed?: number;
  readonly mode?: "fast" | "check";
}

/** Runs the cluster with these faults, by default for one second in fast mode with seed 1. */
export function runPingCluster(
  faults: readonly FaultSpec[],
  { until = seconds(1), seed = 1, mode = "fast", usesTcp }: PingOptions = {},
): PingRun {
  const messages: MessageRecord[] = [];
  const notes: Note[] = [];
  const addresses = machines.map(({ name }) => name as Address);
  const delay = { kind: "constant" as const, value: ms(1) };
  const simulation = createSimulation({
    seed,
    machines,
    network: { withinZone: delay, acrossZones: delay, ...(usesTcp && { connections: {} }) },
    placements: addresses.map((address) => {
      const setup = { peers: addresses.filter((other) => other !== address) };
      return place({ address, machine: address, role: ping, setup });
    }),
    faults: faults.map(createFault),
    mode,
    observers: [
      {
        onMessage: (record) => messages.push({ ...record }),
        onNote: (from, fact, now) =>
          notes.push({ at: now, machine: from, ...fact } as unknown as Note),
      },
    ],
  });
  simulation.runUntil(at(until));
  return { simulation, messages, notes };
}

/** Returns the messages from one machine to another. */
export const sent = (run: PingRun, from: string, to: string): readonly MessageRecord[] =>
  run.messages.filter((message) => message.from === from && message.to === to);

type NoteOf<Kind extends Note["kind"]> = Extract<Note, { readonly kind: Kind }>;

/** Returns one machine's notes of one kind. */
export const noted = <Kind extends Note["kind"]>(
  run: PingRun,
  machine: string,
  kind: Kind,
): readonly NoteOf<Kind>[] =>
  run.notes.filter((note): note is NoteOf<Kind> => note.machine === machine && note.kind === kind);

/** Counts the lost messages that were sent before, during and after `faultWindow`. */
export function lostByPhase(messages: readonly MessageRecord[]): readonly [number, number, number] {
  const lost = messages.filter(({ fate }) => fate === "dropped");
  const { before, during, after } = byPhase(lost, ({ sentAt }) => sentAt);
  return [before.length, during.length, after.length];
}

export interface Phases<Thing> {
  readonly before: readonly Thing[];
  readonly during: readonly Thing[];
  readonly after: readonly Thing[];
}

/** Groups items by whether they happened before, during or after `faultWindow`. */
export const byPhase = <Thing>(
  things: readonly Thing[],
  when: (thing: Thing) => number,
): Phases<Thing> => ({
  before: things.filter((thing) => when(thing) < faultWindow.from),
  during: things.filter(
    (thing) => when(thing) >= faultWindow.from && when(thing) < faultWindow.until,
  ),
  after: things.filter((thing) => when(thing) >= faultWindow.until),
});
