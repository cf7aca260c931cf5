/**
 * A simulated Region that programs outside the simulation ask. Whoever opens it decides when time passes:
 * `advance` runs the simulation until a program has been told something, and must let the program go on
 * before it is called again.
 */

import { deflateRaw, inflateRaw } from "pako";
import { recordHistory } from "../../properties/recorders/history-recorder.ts";
import { recordStatuses } from "../../properties/recorders/status-recorder.ts";
import type { StatusInterval } from "../../properties/result.ts";
import { checksOf } from "../../properties/system-checks.ts";
import { type FleetOptions, fleet } from "../../scenarios/systems/dynamodb.ts";
import type { History } from "../../sim/client/history.ts";
import type { Response } from "../../sim/client/operation.ts";
import { type FaultSpec, faultOf } from "../../sim/faults/schedule.ts";
import { refuseUnknownTargets } from "../../sim/faults/unknown-targets.ts";
import { streamsOf } from "../../sim/kernel/random/random.ts";
import type { Address } from "../../sim/kernel/role.ts";
import { createSimulation, type Simulation } from "../../sim/kernel/simulation.ts";
import { at, type Duration, ms, seconds, toMs } from "../../sim/kernel/time.ts";
import { type MachineSpec, place } from "../../sim/kernel/topology.ts";
import { dynamodbDriver } from "../../sim/systems/dynamodb/driver.ts";
import { region } from "../../sim/systems/dynamodb/hardware.ts";
import type { Packing } from "../../sim/systems/dynamodb/streams/packed.ts";
import type { Wanted } from "../operations/wanted.ts";
import type { Region, StreamAnswer, StreamQuestion } from "../region.ts";
import { caller, isBack, type Order } from "./caller.ts";
import { Calls, type Then } from "./calls.ts";
import { RunTimeTables } from "./run-time-tables.ts";
import type { StreamReply } from "./stream-reads.ts";
import { figuresOf, isFilled } from "./table-figures.ts";

/** Packs what programs rarely ask for again: old records of streams. */

const packing: Packing = {
  // A character for each byte: such a text takes no more memory than the bytes.
  pack: (data) => Buffer.from(deflateRaw(JSON.stringify(data), { level: 1 })).toString("latin1"),
  unpack: (text) => JSON.parse(inflateRaw(Buffer.from(text, "latin1"), { toText: true })),
};

export interface RegionOptions {
  readonly seed: number;
  readonly system: FleetOptions;
  /** Unix milliseconds at the start of the simulation. */
  readonly began: number;
  /** Who asks, each on a machine of this name. */
  readonly processes: readonly string[];
  readonly faults?: readonly FaultSpec[];
  /** How long one attempt waits for its answer. Default 5 s. */
  readonly timeout?: Duration;
  /** All reads are strong. */
  readonly calm?: boolean;
  /** Keep the history, and what replicas were. */
  readonly record?: boolean;
}

/** What a process has of the Region. While its machine is paused, it is told nothing; a crash ends all its calls. */
export interface Process {
  /** Unix milliseconds by the clock of its machine. */
  now(): number;
  ask(wanted: Wanted, then: (response: Response) => void): void;
  /** Undefined: no answer came in time. */
  readStream(question: StreamQuestion, then: (answer: StreamAnswer | undefined) => void): void;
  /** Calls back so much later, unless it is called off. */
  after(milliseconds: number, then: () => void): () => void;
  /** A whole number in [0, count), from a stream of its own. */
  pick(count: number): number;
}

export interface OpenRegion {
  readonly processes: ReadonlyMap<string, Process>;
  /** The Region as the API's operations have it, for calls of this process. */
  front(process: Process): Region<Wanted>;
  /** Runs until a program has been told something: true; or until the simulation is so many ms old. */
  advance(until: number): boolean;
  /** Calls that wait for something. */
  readonly open: number;
  /** How many requests were answered, by the kind of the answer. */
  readonly answers: Readonly<Record<Response["kind"], number>>;
  /** Empty unless recorded. */
  history(): History;
  /** What replicas were so far; nothing unless recorded. */
  statuses(): readonly StatusInterval[];
  readonly machines: readonly MachineSpec[];
  readonly simulation: Simulation;
}

export const zones = ["a", "b", "c"];

/** Programs make and drop tables, and may finish hundreds of transactions a second: the ledger forgets as many. */
const ofPrograms = {
  transactions: true,
  changingTables: true,
  packing,
  ledgerScanEntries: 10_000,
} as const;

/** @param onProcess is told when a process ends with its machine, and when it may begin again */
export function openRegion(
  options: RegionOptions,
  onProcess: (name: string, what: "ended" | "is back") => void = () => {},
): OpenRegion {
  const { seed, system, began, processes: names, faults = [], timeout = seconds(5) } = options;
  const { calm = false, record = false } = options;
  const laidOut = fleet({ ...ofPrograms, ...system });
  const deployment = laidOut.deploy({
    zones: zones.map((name) => ({ name, machines: 1 })),
    clients: names.length,
  });
  const { readCommits, sizeOf } = checksOf(laidOut);
  const history = recordHistory(readCommits?.(), undefined, dynamodbDriver, sizeOf);
  const statuses = recordStatuses(laidOut, deployment);
  const calls = new Calls();
  const tables = new RunTimeTables(system.tables, began / 1000, (to, order) =>
    simulation.tell(to, order),
  );
  const streams = deployment.placements
    .map(({ address }) => address)
    .filter((address) => address.startsWith("streams-"));
  const placed = names.map((name, index) => {
    const zone = zones[index % zones.length]!;
    const entry = deployment.entry[zone]!;
    const setup = { index, clients: names.length, entry, streams, driver: dynamodbDriver, timeout };
    return { machine: { name, zone }, address: `caller-${name}` as Address, setup };
  });
  const machines = [...deployment.machines, ...placed.map(({ machine }) => machine)];
  refuseUnknownTargets(faults, { machines: machines.map(({ name }) => name), zones });
  const simulation = createSimulation({
    seed,
    machines,
    network: region,
    placements: [
      ...deployment.placements,
      ...placed.map(({ machine, address, setup }) =>
        place({ address, machine: machine.name, role: caller, setup }),
      ),
    ],
    hostable: deployment.hostable ?? [],
    faults: faults.map(faultOf),
    mode: "fast",
    observers: [
      ...(record ? [history.observer, statuses.observer] : []),
      calls.observer,
      tables.observer,
      {
        onMachine(machine, change) {
          const one = placed.find((each) => each.machine.name === machine);
          if (one === undefined || change !== "crash") return;
          calls.forget(one.address);
          calls.tell(() => onProcess(machine, "ended"));
        },
        onNote(from, fact) {
          if (fact.kind !== isBack.kind) return;
          const one = placed.find(({ address }) => address === from);
          if (one !== undefined) calls.tell(() => onProcess(one.machine.name, "is back"));
        },
      },
    ],
  });
  const random = streamsOf(seed);

  const processAt = (name: string, address: Address): Process => {
    const picks = random(`outside/${name}`);
    const order = (then: Then, orderOf: (call: number) => Order): number => {
      const call = calls.add(address, then);
      simulation.tell(address, orderOf(call));
      return call;
    };
    return {
      now: () => began + toMs(simulation.world.at(address)?.clock ?? simulation.now),
      ask(wanted, then) {
        order(
          ({ response }) => then(response!),
          (call) => ({
            kind: "ask",
            call,
            wanted: tables.inside(calm ? tables.calmed(wanted) : wanted),
          }),
        );
      },
      readStream(question, then) {
        order(
          ({ stream }) => then(stream && answerOf(stream, began)),
          (call) => ({
            kind: "read-stream",
            call,
            question:
              question.kind === "list-shards"
                ? { ...question, table: tables.nameOf(question.table) }
                : question,
          }),
        );
      },
      after(milliseconds, then) {
        const length = ms(Math.max(0, milliseconds));
        const waiting = order(
          () => then(),
          (call) => ({ kind: "wait", call, length }),
        );
        return () => {
          if (calls.take(waiting) !== undefined) {
            const order: Order = { kind: "wait-no-more", call: waiting };
            simulation.tell(address, order);
          }
        };
      },
      pick: (count) => picks.below(count),
    };
  };

  return {
    front: (process) => ({
      now: () => began + toMs(simulation.now),
      ask: (wanted) => askKnown(process, wanted),
      readStream: (question) => new Promise((resolve) => process.readStream(question, resolve)),
      wait: (milliseconds) => new Promise((resolve) => void process.after(milliseconds, resolve)),
      pick: process.pick,
      createTable: (spec) => tables.set(spec.name, spec),
      changeTable: (spec) => tables.set(spec.name, spec),
      deleteTable: (name) => tables.set(name, undefined),
      figures: (table, index) => {
        const local = index === undefined ? undefined : tables.localIndex(table, index);
        const isGlobal = index !== undefined && local === undefined;
        const name = isGlobal ? tables.indexTableOf(table, index) : tables.nameOf(table);
        return figuresOf(simulation.world, name, local);
      },
      isFilled: (table, index) =>
        isFilled(simulation.world, tables.nameOf(table), tables.indexTableOf(table, index)),
    }),
    processes: new Map(
      placed.map(({ machine: { name }, address }) => [name, processAt(name, address)]),
    ),
    advance(until) {
      const end = at(ms(until));
      tables.insist(simulation.now);
      while (!calls.areAnswered && simulation.next <= end) {
        simulation.step();
        tables.insist(simulation.now);
      }
      if (calls.areAnswered) return calls.hand();
      simulation.runUntil(end);
      return false;
    },
    get open() {
      return calls.size;
    },
    answers: calls.answers,
    history: history.history,
    statuses: () => statuses.statuses(simulation.now),
    machines,
    simulation,
  };
}

/** Routers hear of a new table or index a moment after the control plane has decided it. */
const askKnown = (process: Process, wanted: Wanted): Promise<Response> =>
  new Promise((resolve) => {
    const ask = (tries: number): void =>
      process.ask(wanted, (answer) => {
        const isKnown = answer.kind !== "rejected" || answer.reason !== "unsupported";
        if (isKnown || tries >= mostTries) resolve(answer);
        else process.after(untilHeard, () => ask(tries + 1));
      });
    ask(0);
  });

/** Five seconds in all. */
const mostTries = 100;
const untilHeard = 50;

/** Servers' clocks are the simulation's, or nearly so. */
const answerOf = (reply: StreamReply, began: number): StreamAnswer =>
  reply.kind === "stream-records"
    ? { ...reply, came: (reply.came ?? []).map((came) => began + toMs(came)) }
    : reply;
