/**
 * One run of a program on a simulated Region: ordinary async code in one or several processes, all on
 * virtual time. The same program, seed and faults give the same run, call for call.
 */

import type { StatusInterval } from "../../properties/result.ts";
import type { History } from "../../sim/client/history.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { toMs } from "../../sim/kernel/time.ts";
import type { FleetOptions } from "../../sim/systems/dynamodb/fleet.ts";
import { type OpenRegion, openRegion } from "../live/open-region.ts";
import { layOut } from "../live/tables.ts";
import { call } from "../operations/call.ts";
import { findBlockedOperation, installNetworkBlock } from "./network-block.ts";
import { type OutsideWork, watchOutsideWork } from "./outside-work.ts";
import { turnOfTheLoop } from "./real.ts";
import { type SdkConfiguration, sdkConfiguration } from "./sdk.ts";
import { inSite, type Site } from "./site.ts";
import { useVirtualGlobals } from "./virtual-globals.ts";

/** What code on a simulated Region is given. */
export interface World {
  /** For the SDK's clients: `new DynamoDBClient(client)`. */
  readonly client: SdkConfiguration;
  readonly clock: Clock;
  /**
   * Runs code as a process of its own, on a machine that faults may crash, pause or cut off. After a crash
   * it begins again, with nothing but what it has stored. Resolves to what it returns.
   */
  process<Result>(name: string, code: (world: World) => Promise<Result>): Promise<Result>;
}

export interface Clock {
  /** Unix milliseconds, as `Date.now()` has them. */
  now(): number;
  sleep(milliseconds: number): Promise<void>;
}

export type Program = (world: World) => Promise<unknown>;

export interface ProgramOptions {
  readonly seed: number;
  /** As `CreateTable` takes them; they are there when the program begins. */
  readonly tables: readonly object[];
  readonly settings: Omit<FleetOptions, "tables">;
  readonly faults: readonly FaultSpec[];
  /** Names of its processes, where they are known. */
  readonly processes: readonly string[];
  /** All reads are strong. */
  readonly calm?: boolean;
  /** Keep the history, and what the Region's replicas were. */
  readonly record?: boolean;
  /** The program is given up when it has taken so much virtual time. */
  readonly atMost: number;
}

export interface ProgramRun {
  /** What it threw, if it did. */
  readonly failure: { readonly error: unknown } | undefined;
  /** Empty unless recorded. */
  readonly history: History;
  /** Virtual ms. */
  readonly length: number;
  /** In the order in which they began. */
  readonly processes: readonly string[];
  /** What replicas were; nothing unless recorded. */
  readonly statuses: readonly StatusInterval[];
  readonly events: number;
  /** Empty unless recorded: it takes as long as thousands of calls. */
  readonly fingerprint: string;
}

/** The machine of the program itself, which no fault comes to. */
export const itself = "program";
/** So many processes more than are known by name may begin. */
const spare = 16;
const began = Date.UTC(2026, 0, 1);

export async function runProgram(program: Program, options: ProgramOptions): Promise<ProgramRun> {
  const { seed, settings, faults, processes, atMost, calm = false, record = false } = options;
  const { account, specs } = await layOut(options.tables, began);
  const machines = [itself, ...processes];
  for (let count = 1; count <= spare; count += 1) machines.push(`process-${count}`);
  const lives = new Map<string, Life>();
  /** Machines of processes that will begin again. */
  let down = 0;
  const region = openRegion(
    {
      seed,
      began,
      processes: machines,
      faults,
      system: { tables: specs, ...settings },
      calm,
      record,
    },
    (machine, what) => {
      const life = lives.get(machine);
      if (life === undefined) return;
      if (what === "ended") {
        life.end();
        down += 1;
      } else {
        life.begin();
        down -= 1;
      }
    },
  );
  const client = sdkConfiguration(() => {
    throw new Error("this client belongs to a simulated program: expected its calls there");
  });
  const names = new Map<string, string>();

  const siteOn = (machine: string): Site & { isOver: boolean } => {
    const process = region.processes.get(machine)!;
    const front = region.front(process);
    const site: Site & { isOver: boolean } = {
      isOver: false,
      run: region,
      now: process.now,
      after: (length, then) =>
        site.isOver ? () => {} : process.after(length, () => site.isOver || then()),
      pick: process.pick,
      call: (operation, input) =>
        site.isOver ? new Promise(() => {}) : call(operation, input, front, account),
    };
    return site;
  };

  const worldOf = (site: Site): World => ({
    client,
    clock: {
      now: site.now,
      sleep: (length) => new Promise((resolve) => void site.after(length, resolve)),
    },
    process: (name, code) => {
      if (names.has(name))
        throw new RangeError(`expected processes of different names, got ${name} twice`);
      const machine = processes.includes(name) ? name : `process-${names.size + 1}`;
      if (!region.processes.has(machine))
        throw new RangeError(`expected at most ${spare} processes`);
      names.set(name, machine);
      return live(machine, code);
    },
  });

  /** Runs the code on that machine, and again whenever it restarts, until it is through. */
  const live = <Result>(
    machine: string,
    code: (world: World) => Promise<Result>,
  ): Promise<Result> =>
    new Promise((resolve, reject) => {
      let site: ReturnType<typeof siteOn> | undefined;
      const life: Life = {
        end() {
          if (site !== undefined) site.isOver = true;
        },
        begin() {
          const own = siteOn(machine);
          site = own;
          const through = (settle: () => void): void => {
            if (own.isOver) return;
            lives.delete(machine);
            settle();
          };
          inSite(own, async () => code(worldOf(own))).then(
            (result) => through(() => resolve(result)),
            (error: unknown) => through(() => reject(error)),
          );
        },
      };
      lives.set(machine, life);
      life.begin();
    });

  installNetworkBlock();
  const giveBack = useVirtualGlobals();
  const outside = watchOutsideWork(region);
  let failure: ProgramRun["failure"];
  let isOver = false;
  live(itself, program)
    .catch((error: unknown) => {
      failure = { error };
    })
    .finally(() => {
      isOver = true;
    });
  try {
    await pass(region, outside, {
      atMost,
      isOver: () => isOver,
      isWaiting: () => region.open + down > 0,
    });
  } catch (error) {
    failure = { error };
  } finally {
    for (const life of lives.values()) life.end();
    outside.stop();
    giveBack();
  }
  const length = toMs(region.simulation.now);
  const { simulation } = region;
  return {
    failure,
    history: region.history(),
    length,
    processes: [...names.keys()],
    statuses: region.statuses(),
    events: simulation.events,
    fingerprint: record ? simulation.fingerprint() : "",
  };
}

interface Life {
  end(): void;
  begin(): void;
}

/** Turns of the real event loop, in which nothing happens, until a program is taken to wait for ever. */
const patience = 20_000;

/** Lets virtual time pass until the program is through. */
async function pass(
  region: OpenRegion,
  outside: OutsideWork,
  {
    atMost,
    isOver,
    isWaiting,
  }: {
    readonly atMost: number;
    isOver(): boolean;
    isWaiting(): boolean;
  },
): Promise<void> {
  let idle = 0;
  for (;;) {
    await (idle > 0 ? turnOfTheLoop() : outside.rest());
    const blocked = findBlockedOperation(region);
    if (blocked !== undefined) throw blocked;
    if (outside.escape !== undefined) {
      throw new Error(
        `the program ${outside.escape}: no seed can repeat what comes of it; expected code that waits on virtual time alone`,
      );
    }
    if (isOver()) return;
    if (outside.isUnderWay) continue;
    if (isWaiting()) {
      idle = 0;
      if (!region.advance(atMost)) {
        throw new Error(`the program is not over after ${atMost / 1_000} s of virtual time`);
      }
    } else {
      idle += 1;
      if (idle > patience) throw new Error("the program waits for something that never comes");
    }
  }
}
