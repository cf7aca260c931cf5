/** A Region behind the server: the API, and a control route for its clock and its faults. */

import { drawSchedule } from "../../properties/generators/fault-schedule.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { type FaultSpec, faultOf } from "../../sim/faults/schedule.ts";
import { refuseUnknownTargets } from "../../sim/faults/unknown-targets.ts";
import { streamsOf } from "../../sim/kernel/random/random.ts";
import { type Duration, minutes, toMs } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/counted.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import { paceRegion } from "../clock/paced-region.ts";
import { type HowConsistent, settingsOf } from "../live/how-consistent.ts";
import { openRegion, zones } from "../live/open-region.ts";
import { layOut } from "../live/tables.ts";
import { type Kept, keepTables, putBack, readKept } from "./kept-tables.ts";
import { OwnedFiles } from "./owned-files.ts";
import type { Step } from "./script.ts";
import type { Served } from "./serve-api.ts";

export interface ServedOptions extends HowConsistent {
  readonly seed: number;
  /** Unix milliseconds. */
  readonly began: number;
  /** As `CreateTable` takes them. */
  readonly tables: readonly object[];
  readonly faults: readonly FaultSpec[];
  /** Random faults: how many times as many as usual. Absent: none. */
  readonly intensity?: number;
  /** Answers come when they are due. */
  readonly asDue: boolean;
  readonly script?: readonly Step[];
  /** Where tables are kept. Absent: nowhere. */
  readonly folder?: string;
  readonly warn?: (message: string) => void;
}

export interface ServedRegion extends Omit<Served, "onError"> {
  keepUp(): void;
  /** Writes tables to their folder, if there is one and anything was asked since. */
  keep(): Promise<void>;
  /** What it did, in a sentence. */
  summary(): string;
}

const caller = "outside";
/** Random faults are drawn for so long at a time. */
const span = minutes(2);

export async function openServedRegion(options: ServedOptions): Promise<ServedRegion> {
  const { seed, began, tables, faults: asked, intensity, asDue, lag, calm } = options;
  const { script = [], folder } = options;
  const files = folder === undefined ? undefined : new OwnedFiles(folder);
  const kept = files === undefined ? [] : await readKept(files, options.warn);
  const names = new Set(kept.map(({ table }) => table.TableName));
  const others = tables.filter((table) => !names.has((table as Kept["table"]).TableName));
  const { account, specs } = await layOut([...kept.map(({ table }) => table), ...others], began);
  const consistency = { lag, calm: calm ?? false };
  const region = openRegion({
    seed,
    began,
    processes: [caller],
    system: { tables: specs, ...settingsOf(consistency) },
    calm: consistency.calm,
  });
  const { simulation } = region;
  const machines = region.machines;
  const refuseUnknown = (faults: readonly FaultSpec[]): void =>
    refuseUnknownTargets(faults, { machines: machines.map(({ name }) => name), zones });
  const strike = (faults: readonly FaultSpec[]): void => {
    refuseUnknown(faults);
    for (const fault of faults) simulation.addFault(faultOf(later(fault, simulation.now)));
  };
  for (const { faults = [] } of script) refuseUnknown(faults);
  strike(asked);
  const paced = paceRegion(region, region.processes.get(caller)!, account, { asDue });

  await putBack(kept, paced.call);
  if (intensity !== undefined) {
    const own = machines.filter(({ name }) => name !== caller);
    const drawFrom = (count: number): void => {
      const random = streamsOf(seed)(`fault-schedule/${count}`);
      strike(drawSchedule({ random, machines: own, zones, duration: span, intensity }));
      void paced.front.wait(toMs(span)).then(() => drawFrom(count + 1));
    };
    drawFrom(0);
  }
  for (const { at, faults = [], skip, heal } of script) {
    void paced.front.wait(Math.max(0, toMs(at) - toMs(simulation.now))).then(() => {
      if (heal) simulation.endFaults();
      strike(faults);
      return skip && paced.skip(toMs(skip));
    });
  }
  /** Whether anybody has asked for anything since tables were written. */
  let isNew = folder !== undefined;
  let saving = Promise.resolve();
  const save = async (): Promise<void> => {
    if (files === undefined || !isNew) return;
    isNew = false;
    await keepTables(files, paced.call).catch((error: unknown) => {
      isNew = true;
      throw error;
    });
  };

  const state = (): object => ({
    now: new Date(paced.front.now()).toISOString(),
    age: `${Math.round(toMs(simulation.now))}ms`,
    seed,
    tables: [...account.tables.keys()],
    machines: machines.map(({ name }) => name),
    requests: region.answers,
  });

  return {
    call(operation, input) {
      isNew = true;
      return paced.call(operation, input);
    },
    pick: paced.front.pick,
    keepUp: paced.keepUp,
    async control(method, path, body) {
      if (method === "GET" && (path === "" || path === "/")) return state();
      if (method !== "POST") return undefined;
      if (path === "/faults") {
        strike(readSchedule(jsonOf(body)));
      } else if (path === "/heal") {
        simulation.endFaults();
      } else if (path === "/clock") {
        await paced.skip(toMs(lengthOf(body)));
      } else return undefined;
      return state();
    },
    keep() {
      // One save at a time: an older one would delete the file of a table that it has not listed.
      saving = saving.then(save, save);
      return saving;
    },
    summary() {
      const { done, rejected, failed } = region.answers;
      const all = counted(done + rejected + failed, "request");
      return `${all}, ${rejected} refused, ${failed} without an answer`;
    },
  };
}

/** Schedules count from now. */
function later(fault: FaultSpec, by: number): FaultSpec {
  const until = "until" in fault ? { until: (fault.until + by) as Duration } : {};
  return { ...fault, from: (fault.from + by) as Duration, ...until } as FaultSpec;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new RangeError("expected a list of faults as JSON");
  }
}

function lengthOf(text: string): Duration {
  const length = parseDuration(text);
  if (length === undefined)
    throw new RangeError(`expected a length of time such as 10min, got "${text}"`);
  return length;
}
