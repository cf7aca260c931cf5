/**
 * Draws a table and a workload that are small enough for the event simulation. Limits and timers are
 * scaled down, so that hundreds of requests reach what takes millions in production.
 */

import { createStreams } from "../../../sim/kernel/random/random.ts";
import type { DescribedIndex, DescribedTable } from "../../engine/described-table.ts";

export interface DrawnCase {
  readonly seed: number;
  readonly table: Partial<DescribedTable>;
  /** The flags, except for `rate` and `requests`. */
  readonly load: Readonly<Record<string, string>>;
  readonly settings: Readonly<Record<string, string>>;
  readonly phases: readonly { readonly rate: number; readonly seconds: number }[];
  /** The weight of each kind of request. */
  readonly mix: Readonly<Record<string, number>>;
}

const mixes: readonly DrawnCase["mix"][] = [
  { put: 1 },
  { put: 1 },
  { get: 7, put: 3 },
  { get: 1, put: 1 },
  { get: 1 },
  { get: 1, "add-one": 2 },
  { get: 2, put: 2, delete: 1 },
  { "put-if-absent": 2, delete: 1 },
  { query: 2, put: 1 },
  { "transact-put": 1, "transact-get": 1 },
];

export function drawCase(seed: number): DrawnCase {
  const random = createStreams(seed)("case");
  const pick = <Value>(...values: Value[]): Value => values[random.below(values.length)]!;
  const chance = (percent: number): boolean => random.below(100) < percent;
  const mix = pick(...mixes);
  const rate = pick(40, 60, 80);
  const phases = pick(
    [{ rate, seconds: 12 }],
    [{ rate, seconds: 12 }],
    [
      { rate: rate / 4, seconds: 6 },
      { rate, seconds: 10 },
    ],
    [
      { rate: rate * 1.5, seconds: 6 },
      { rate: rate / 4, seconds: 8 },
    ],
  );
  const kilobytes = pick(1, 1, 2, 5);
  const isSorted = "query" in mix || chance(30);
  const createGsi = (name: string): DescribedIndex => ({
    name,
    kind: "global",
    partitionKey: isSorted && chance(25) ? "sk" : `${name}-key`,
    projection: pick<DescribedIndex["projection"]>("all", "all", "keys-only", ["note"]),
    capacity: { mode: "on-demand" },
    ...(chance(15) && { coverage: 0.5 }),
  });
  const gsis = ["first", "second"].slice(0, pick(0, 0, 1, 1, 2)).map(createGsi);
  const lsi: DescribedIndex = { name: "local", kind: "local", sortKey: "rank", projection: "all" };
  const table = {
    ...(isSorted && { sortKey: "sk" }),
    indexes: [...gsis, ...(isSorted && chance(25) ? [lsi] : [])],
    ...(chance(8) && { regions: ["us-east-1", "us-west-2"] }),
  };
  const load: Record<string, string> = {
    itemBytes: `${kilobytes * 1_000}B`,
    keys: pick("200", "zipf:0.99:200", "hot:0.6:200"),
    ...(isSorted && { sortKeys: "query" in mix || chance(70) ? "4" : pick("time", "random") }),
    ...(chance(20) && { items: "50" }),
    ...("query" in mix && gsis.length > 0 && chance(60)
      ? { index: "first" }
      : chance(30) && { reads: "strong" }),
  };
  const settings: Record<string, string> = {
    ...(chance(30) && { "client.sdk": pick("java-2.57", "botocore-1.43") }),
  };

  // A rough estimate of the demand, around which the limits are drawn.
  const total = Object.values(mix).reduce((sum, weight) => sum + weight);
  const readShare = ((mix.get ?? 0) + (mix.query ?? 0) + (mix["transact-get"] ?? 0)) / total;
  const around = (units: number): number =>
    Math.max(5, Math.round(units * pick(0.3, 0.6, 0.8, 1.5, 3)));
  const writes = (): number => around(rate * (1 - readShare) * kilobytes);
  const reads = (): number => around(rate * readShare);
  const ample = "1000";
  const configure = pick<() => void>(
    () => undefined,
    () => Object.assign(load, { wcu: `${writes()}`, rcu: `${reads()}` }),
    () => {
      Object.assign(load, { wcu: `${writes()}`, rcu: `${reads()}`, start: "in-service" });
      settings.burstSeconds = "3";
    },
    () => Object.assign(load, { maxWcu: `${writes()}`, maxRcu: `${reads()}` }),
    () => {
      Object.assign(settings, { peakWrite: `${Math.ceil(writes() / 2)}`, peakRead: `${reads()}` });
      Object.assign(settings, { onDemandScalingDelay: "4s", onDemandPeakWindow: "2" });
    },
    () => {
      Object.assign(load, { wcu: `${writes()}..2000`, rcu: `${reads()}..2000`, start: "new" });
      Object.assign(settings, {
        scalingPeriod: "2s",
        alarmDelay: "1s",
        capacityUpdateDelay: "1500ms",
      });
    },
    () => {
      Object.assign(load, { wcu: `${writes()}`, rcu: `${reads()}`, updateTable: "4s:500/500" });
      settings.capacityUpdateDelay = "2s";
    },
    () => {
      settings.partitionWriteLimit = `${Math.ceil(writes() / 2)}`;
      if (chance(50)) return;
      const splitTime = {
        minSplitDuration: "1s",
        maxSplitDuration: "1s",
        splitCheckInterval: "200ms",
      };
      Object.assign(settings, { consumptionWindow: "2", splitTriggerDelay: "2s", ...splitTime });
    },
    () => {
      Object.assign(load, { wcu: ample, rcu: ample });
      if (gsis.length === 0) return;
      Object.assign(load, { indexWcu: `${writes()}`, indexRcu: `${reads()}` });
      settings.gsiMinQueueSize = "100";
    },
  );
  configure();
  return { seed, table, load, settings, phases, mix };
}
