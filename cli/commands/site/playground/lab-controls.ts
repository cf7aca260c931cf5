/** The values and choices of the controls in the lab, the playground's scenario editor. */

import {
  getSettingValues,
  getSystemDriver,
} from "../../../../properties/contracts/system-checks.ts";
import type { CaseResult } from "../../../../properties/results/run-result.ts";
import type { LabControl } from "../../../../reports/browser/lab-protocol.ts";
import { isObject } from "../../../../scenarios/inputs/parsing.ts";
import {
  findListedSystem,
  listedSystems,
} from "../../../../scenarios/systems/registry/databases.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";
import { createHotKeyControl, createIndexControl, listWorkloadValues } from "./lab-features.ts";
import type { LabFile } from "./lab-file.ts";

type Controls = Readonly<Record<string, LabControl>>;

/** A value from the file that is not among the usual choices becomes another choice. */
function createControl(value: string, choices: readonly string[], labels = choices): LabControl {
  const options = choices.map((choice, index) => [choice, labels[index]!] as const);
  const customOption = [value, value === "" ? "default" : value] as const;
  return { value, options: choices.includes(value) ? options : [customOption, ...options] };
}

const databaseTitles = Object.fromEntries(
  listedSystems.flatMap(({ titles }) => Object.entries(titles)),
);

const pictures = ["partition", "availability", "animation", "lag", "throttling"];

export function listFileControls(file: LabFile, nodes: number): Controls {
  const { setup } = file;
  // A control sets one shared key, which a case, a tenant or another key could override.
  const { hasCases, controls } = file.scenario.file!;
  if (hasCases || controls || setup.tenants.length > 0 || setup.load.hasFileOnlyKeys) return {};
  const [first] = [setup.fields.systems!.value].flat();
  const [name = ""] = String(isObject(first) ? first.system : first)
    .toLowerCase()
    .split(":");
  const { rate, writes = "", keys, itemBytes } = listWorkloadValues(setup);
  return {
    database: createControl(name, Object.keys(databaseTitles), Object.values(databaseTitles)),
    ...listLevelControls(file, name, nodes),
    rate: createControl(String(rate), ["5/s", "20/s", "50/s", "200/s"]),
    writes: createControl(String(writes), ["10%", "50%", "90%", "100%"]),
    keys: createControl(String(keys), ["1", "5", "100", "10000"], ["1", "5", "100", "10,000"]),
    itemBytes: createControl(String(itemBytes), ["100B", "1KB", "30KB", "400KB"]),
    "hot-key": createHotKeyControl(setup, name),
    index: createIndexControl(setup, name),
    picture: createControl(
      file.scenario.lead?.picture ?? "",
      ["", ...pictures],
      ["automatic", ...pictures],
    ),
    duration: createControl(formatDuration(file.scenario.duration), [
      "30s",
      "1min",
      "2min",
      "5min",
    ]),
  };
}

/** The simulator's commit levels have PostgreSQL's names, and MySQL has two of them. */
const mysqlWriteLevels = { local: "asynchronous", on: "semisynchronous" };

function createWriteControl(value: string, levels: string[], name: string, nodes: number) {
  if (name === "mysql") {
    return createControl(value, Object.keys(mysqlWriteLevels), Object.values(mysqlWriteLevels));
  }
  // No write could ever satisfy a write concern of more members than the cluster has.
  const isPossible = (level: string) => Number(/^w:(\d+)$/.exec(level)?.[1] ?? 0) <= nodes;
  return createControl(value, levels.filter(isPossible));
}

function listLevelControls({ scenario }: LabFile, name: string, nodes: number): Controls {
  const { system, column, tenants, workload = tenants?.[0]?.workload } = scenario.cases[0]!;
  if (findListedSystem(name)?.settings !== undefined) {
    // The quorum sizes are settings of the system, and requests have no level.
    const {
      replicationFactor: copies,
      readQuorumSize: reads,
      writeQuorumSize: writes,
    } = getSettingValues(system);
    const sizes = Array.from({ length: Number(copies) }, (_, index) => String(index + 1));
    const label = (letter: string) => sizes.map((size) => `${letter} = ${size} of ${copies}`);
    return {
      "write-level": createControl(String(writes), sizes, label("W")),
      "read-level": createControl(String(reads), sizes, label("R")),
    };
  }
  const driver = getSystemDriver(system);
  const readLevels = Object.keys(driver.reads);
  // Every driver has "strong" and "eventual", which are aliases if it has levels of its own.
  const nativeLevels = readLevels.filter((level) => level !== "strong" && level !== "eventual");
  const reads = column?.level?.reads ?? workload?.reads;
  return {
    ...(driver.writes && {
      "write-level": createWriteControl(
        column?.level?.writes ?? "",
        Object.keys(driver.writes),
        name,
        nodes,
      ),
    }),
    "read-level": createControl(
      typeof reads === "string" ? reads : "",
      nativeLevels.length > 0 ? nativeLevels : readLevels,
    ),
  };
}

/** A file's own controls replace this one, because one of them may set the lease. */
export function listLeaseControl({ scenario }: LabFile, { settings }: CaseResult): Controls {
  const lease = settings.find(({ name }) => name === "leaderLease")?.value;
  if (lease === undefined || scenario.file!.controls) return {};
  return { lease: createControl(lease, ["250ms", "500ms", "1s", "2s", "3s", "4s", "6s", "8s"]) };
}
