/** Reads the cases of a scenario file, for the model and for real servers. */

import { parse } from "yaml";
import type { Case, Scenario } from "../../scenarios/engine/scenario.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { isRecorded } from "../../sim/client/workload/workload.ts";

/** The keys that a file and each of its cases can have. */
export interface FileEntry {
  readonly system?: unknown;
  readonly systems?: unknown;
  readonly topology?: { readonly zones?: object; readonly leader?: string };
  readonly workload?: object;
  readonly cases?: readonly FileEntry[];
}

export interface FileCase {
  readonly file: FileEntry;
  readonly caseIndex: number;
  readonly name: string;
  /** Has only this case, and its faults, workload, duration and topology. */
  readonly scenario: Scenario;
  readonly chosen: Case;
  /** The zone of the first primary. Undefined for a system without one. */
  readonly leader: string | undefined;
  /** One client writes to distinct keys of a primary, so the longest outage describes the case. */
  readonly isFailover: boolean;
}

/** @throws RangeError if the file is invalid */
export async function readFileCases(text: string): Promise<readonly FileCase[]> {
  const { cases, topology } = await parseScenario(text);
  const file: FileEntry = parse(text);
  return Promise.all(
    cases.map(({ system, topology: { zones } = topology }, caseIndex) => {
      const written = file.cases?.[caseIndex]?.topology?.leader ?? file.topology?.leader;
      const leader = written ?? zones.find(({ machines }) => machines > 0)!.name;
      return readCase(file, caseIndex, system.name === "cassandra" ? undefined : leader);
    }),
  );
}

async function readCase(file: FileEntry, caseIndex: number, leader?: string): Promise<FileCase> {
  // Otherwise the seed would choose the model's first primary.
  const pin = (entry: FileEntry) => ({ ...entry, topology: { ...entry.topology, leader } });
  const changes =
    leader === undefined
      ? // Nothing is measured after the last response.
        { ending: { settle: "3s" } }
      : { ...pin(file), cases: file.cases?.map((each) => (each.topology ? pin(each) : each)) };
  // The real servers start empty.
  const empty = { workload: { ...file.workload, items: 0 } };
  const all = await parseScenario(JSON.stringify({ ...file, ...changes, ...empty }));
  const chosen = all.cases[caseIndex]!;
  const { faults = all.faults, workload = all.workload! } = chosen;
  const { duration = all.duration, topology = all.topology } = chosen;
  const scenario = { ...all, cases: [chosen], faults, workload, duration, topology };
  const isFailover = leader !== undefined && faults.length > 0 && hasSingleWriter(scenario);
  return { file, caseIndex, name: chosen.column!.name, scenario, chosen, leader, isFailover };
}

/** Returns the zone of each client. */
export const listClientZones = ({ topology }: Scenario): readonly string[] =>
  topology.zones.flatMap(({ name, clients = 0 }) => Array<string>(clients).fill(name));

function hasSingleWriter(scenario: Scenario): boolean {
  const { workload, duration } = scenario;
  if (workload === undefined || isRecorded(workload)) return false;
  const { arrivals, mix, keys } = workload;
  if (arrivals.kind !== "open" || keys.kind !== "uniform" || mix.put !== 1) return false;
  const writes = (arrivals.perSecond * duration) / 1e6;
  return listClientZones(scenario).length === 1 && keys.keys >= 10 * writes;
}
