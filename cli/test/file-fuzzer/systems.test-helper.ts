/** Draws the systems of a generated file, and the keys whose values depend on them. */

import {
  findListedSystem,
  listedSystems,
  toStandardSpec,
} from "../../../scenarios/systems/registry/databases.ts";
import type { Draw } from "./draw.test-helper.ts";
import {
  type FileData,
  hasOnlySystems,
  hasReads,
  hasSystem,
  listRegions,
  listSystems,
  relationalNames,
} from "./file-data.test-helper.ts";

/** DynamoDB has most of the features, so it gets about half of the files. */
export function drawSystems(draw: Draw, among?: readonly string[]): unknown[] {
  const names = Array.from({ length: draw.chance(0.12) ? 2 : 1 }, () => {
    if (among !== undefined) return draw.pick(among);
    if (draw.chance(0.35)) return "dynamodb";
    const { name, aliases = {} } = draw.pick(listedSystems);
    return draw.pick([name, ...Object.keys(aliases)]);
  });
  // A system may be listed only once, under any of its spellings.
  const distinct = new Map(names.map((name) => [toStandardSpec(name), name]));
  return [...distinct.values()].flatMap((name): unknown[] => {
    const { levels = [], allLevels = levels } = findListedSystem(name)!;
    // DynamoDB's only levels are those of `workload.reads`.
    const hasLevel = name !== "dynamodb" && draw.chance(0.6);
    const system = hasLevel ? `${name}:${draw.pick(allLevels)}` : name;
    if (draw.chance(0.04)) return [system, { system, client: { timeout: "3s" } }];
    return [draw.chance(0.1) ? { system, label: "mine" } : system];
  });
}

export function drawSites(
  draw: Draw,
  file: FileData,
  names: readonly string[],
  areRegions: boolean,
): unknown {
  if (draw.chance(0.2)) return names;
  const drawSite = (index: number): FileData => {
    const isLast = index === names.length - 1;
    if (hasOnlySystems(file, "mongodb", ...relationalNames) && index === 2 && draw.chance(0.4))
      return draw.pick([{ nofailover: true }, { nodes: 0, clients: 0, voter: true }]);
    if (hasOnlySystems(file, "mongodb") && index === 2 && draw.chance(0.7))
      return draw.pick([{ arbiter: true }, { arbiter: true }, { priority: 0 }, { priority: 2 }]);
    if (hasOnlySystems(file, "cassandra") && areRegions)
      return { nodes: draw.integer(2, 3), ...(draw.chance(0.3) && { replicationFactor: 2 }) };
    const needsNodes = names.length === 2 && index === 0;
    const canGrow = !hasSystem(file, "dynamodb-partition");
    return {
      ...((needsNodes || (canGrow && draw.chance(0.25))) && { nodes: 2 }),
      ...(draw.chance(0.25) && { clients: draw.pick(isLast ? [0, 3] : [1, 3]) }),
    };
  };
  return Object.fromEntries(names.map((name, index) => [name, drawSite(index)]));
}

/** Settings that operators tune. `fuzz` draws the others, which a file only passes on. */
const tunedSettings: Readonly<Record<string, readonly FileData[]>> = {
  dynamodb: [
    { leaderLease: "4s" },
    { leadershipTransfer: false },
    { lagProfile: "measured" },
    { partitionBurstDuration: "100ms" },
    { gsiDelay: "20ms", gsiDelayP99: "300ms" },
  ],
  cassandra: [
    { clockError: "0ms" },
    { hinted_handoff_enabled: false },
    { commitlogSync: "batch" },
    { sendBufferBytes: 479_679 },
    { hinted_handoff_throttle: "16KiB", hints_flush_period: "1s" },
    { restartTime: "3s", gossipSettleRounds: 2 },
  ],
  mongodb: [
    { electionTimeoutMillis: 3_000 },
    { retryWrites: false },
    { readPreference: "nearest" },
    { readPreference: "secondaryPreferred", localThresholdMS: 1 },
    { wtimeout: "1s" },
    { chainingAllowed: false },
    { startsChained: true },
  ],
  relational: [
    { ttl: 20, loop_wait: 2, retry_timeout: 5 },
    { synchronous_mode_strict: true },
    { standbyReads: true, applyDelay: "50ms" },
  ],
};

const machines: readonly FileData[] = [
  { nodeCpuTimePerRequest: "2ms", nodeCores: 4 },
  { nodeCpuTimePerRequest: "500us" },
  { diskBandwidth: "20MB/s" },
];

/** A read preference that no read can follow is an error. */
const hasEventualReads = (file: FileData): boolean =>
  hasReads(file) &&
  file.workload.reads !== "strong" &&
  !listSystems(file).some((name) => name.endsWith("linearizable"));

export function drawSettings(draw: Draw, file: FileData): FileData {
  const { name } = findListedSystem(listSystems(file)[0]!.split(":")[0]!)!;
  const { table = {}, faults = [] } = file;
  const isUpdated = table.updateTable ?? faults.some((each: FileData) => each["update-table"]);
  const hasDynamoDb = hasSystem(file, "dynamodb");
  const choices = tunedSettings[name]?.filter(
    (each) =>
      !((each.lagProfile ?? each.gsiDelay ?? each.partitionBurstDuration) && !hasDynamoDb) &&
      !((each.readPreference ?? each.standbyReads) && !hasEventualReads(file)) &&
      !(each.synchronous_mode_strict && hasSystem(file, "mysql")) &&
      !(each.startsChained && (file.topology?.zones ?? listRegions(file)[0])),
  );
  return {
    ...(draw.chance(0.3) && draw.pick(choices ?? [{}])),
    // With their real delays, these features would not act during a short run.
    ...(isUpdated && { capacityUpdateDelay: "1s" }),
    ...(hasDynamoDb && table.ttl && { maxTtlDeletionDelay: "2s", ttlScanInterval: "1s" }),
    ...(draw.chance(0.1) && draw.pick(machines)),
  };
}

export const drawClient = (draw: Draw, file: FileData): FileData =>
  draw.pick([
    { timeout: "300ms" },
    { timeout: "700ms" },
    { timeout: "5s" },
    { attempts: 1 },
    { attempts: 3 },
    ...(hasSystem(file, "dynamodb")
      ? [
          { sdk: "java" },
          { sdk: "java-2.57" },
          { sdk: "java", maxConnections: 2, connectionAcquisitionTimeout: "300ms" },
        ]
      : []),
  ]);
