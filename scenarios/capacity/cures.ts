/** What DynamoDB offers against what a load suffered, as flags that the same run is tried with. */

import type { DescribedTable } from "../engine/described-table.ts";
import type { LoadTexts } from "../inputs/workload/told-load.ts";

export interface Cure {
  readonly what: string;
  /** By their names, beside those of the run. */
  readonly flags: LoadTexts;
  /** Flags of the run that it takes the place of. */
  readonly without: readonly string[];
}

/** What a load came to, as far as a cure depends on it. */
export interface Suffered {
  /** How many requests each limit refused, by the reason that DynamoDB gives. */
  readonly refused: ReadonlyMap<string, number>;
  /** Units a second that the busiest minute of each table and index would take, had all been served. */
  readonly needs: ReadonlyMap<string, Rates>;
}

interface Rates {
  readonly read: number;
  readonly write: number;
}

export interface Told {
  readonly table: Pick<DescribedTable, "name" | "capacity" | "indexes">;
  readonly load: LoadTexts;
  /** Whether the load is drawn: a log has keys and consistency of its own. */
  readonly isDrawn: boolean;
}

/** In the order in which they are tried. Empty: nothing that the run suffered has a cure here. */
export function curesFor(suffered: Suffered, told: Told): readonly Cure[] {
  const { refused } = suffered;
  const limits = [...refused.keys()];
  const hit = (pattern: RegExp): boolean => limits.some((limit) => pattern.test(limit));
  const { table } = told;
  const isProvisioned = table.capacity.mode === "provisioned";
  const cures: Cure[] = [];
  const isBought = hit(/ProvisionedThroughput/);
  if (isBought && !hit(/^Table/)) cures.push(...moreOfIndex(suffered, told));
  if (isBought) cures.push(onDemand, ...moreUnits(suffered, told));
  if (hit(/MaxOnDemand/)) cures.push(noMaximum(told));
  if (hit(/KeyRange/)) {
    if (!isProvisioned) cures.push(...warmer(suffered, told));
    if (told.isDrawn && hit(/^Table/)) cures.push(spread);
    if (told.isDrawn && hit(/^Index/)) cures.push(...spreadIndex(told));
  }
  if (hit(/^Index/) && table.indexes.some(({ projection }) => projection !== "keys-only")) {
    cures.push(narrower);
  }
  if (hit(/Read/) && told.isDrawn && told.load.reads === "strong") cures.push(eventual);
  return cures;
}

/** What may cost less where nothing was refused. */
export function savingsFor(suffered: Suffered, told: Told): readonly Cure[] {
  const { table, load, isDrawn } = told;
  return [
    ...(table.capacity.mode === "provisioned" ? [onDemand] : []),
    ...exactUnits(suffered, told),
    ...(isDrawn && load.reads === "strong" ? [eventual] : []),
    ...(table.indexes.some(({ projection }) => projection !== "keys-only") ? [narrower] : []),
  ];
}

/** Flags that say which capacity mode a table has, and with how much. */
const ofCapacity = ["wcu", "rcu", "onDemand", "maxWcu", "maxRcu", "indexWcu", "indexRcu"];

const onDemand: Cure = {
  what: "on demand",
  flags: { onDemand: "" },
  without: [...ofCapacity, "updateTable"],
};

/** Of what is bought, so much is to be used: what auto scaling aims at. */
const target = 0.7;

const bought = (used: number): number => Math.max(1, Math.ceil(used / target));

function exactUnits(suffered: Suffered, told: Told): readonly Cure[] {
  const { write, read, index } = unitsNeeded(suffered, told);
  const ofIndex =
    index === undefined ? {} : { indexWcu: `${index.write}`, indexRcu: `${index.read}` };
  return [
    {
      what: `provisioned, ${write} write and ${read} read units`,
      flags: { wcu: `${write}`, rcu: `${read}`, ...ofIndex },
      without: [...ofCapacity, "updateTable"],
    },
  ];
}

function moreUnits(suffered: Suffered, told: Told): readonly Cure[] {
  const { capacity } = told.table;
  const { write, read, index } = unitsNeeded(suffered, told);
  const from = (now = 1, most: number): string => (now < most ? `${now}..${most}` : `${now}`);
  const scaled = { wcu: from(capacity.write, write), rcu: from(capacity.read, read) };
  const ofIndex =
    index === undefined
      ? {}
      : { indexWcu: `1..${index.write + 1}`, indexRcu: `1..${index.read + 1}` };
  return [
    ...exactUnits(suffered, told),
    {
      what: autoScaling(
        [
          (capacity.write ?? 1) < write ? `${write} write` : "",
          (capacity.read ?? 1) < read ? `${read} read` : "",
        ].filter((part) => part !== ""),
      ),
      flags: { ...scaled, ...ofIndex },
      without: [...ofCapacity, "updateTable"],
    },
  ];
}

/** The table has enough. */
function moreOfIndex(suffered: Suffered, told: Told): readonly Cure[] {
  const { index } = unitsNeeded(suffered, told);
  if (index === undefined) return [];
  return [
    {
      what: `${index.write} write units for the index`,
      flags: { indexWcu: `${index.write}` },
      without: ["indexWcu"],
    },
  ];
}

const autoScaling = (units: readonly string[]): string =>
  units.length === 0
    ? "auto scaling of its indexes"
    : `auto scaling up to ${units.join(" and ")} units`;

function unitsNeeded({ needs }: Suffered, { table }: Told) {
  let [read, write] = [1, 1];
  let index: Rates | undefined;
  for (const [name, need] of needs) {
    if (name.includes("/")) {
      index = {
        read: Math.max(index?.read ?? 1, bought(need.read)),
        write: Math.max(index?.write ?? 1, bought(need.write)),
      };
    } else {
      read = Math.max(read, bought(need.read));
      write = Math.max(write, bought(need.write));
    }
  }
  const hasIndex = table.indexes.some(({ kind }) => kind === "global");
  return { read, write, index: hasIndex ? (index ?? { read: 1, write: 1 }) : undefined };
}

const noMaximum = ({ table }: Told): Cure => ({
  what: `no maximum of ${table.capacity.maxWrite ?? table.capacity.maxRead} units`,
  flags: { onDemand: "" },
  without: ["maxWcu", "maxRcu"],
});

/** Round figures, above what is needed: partitions are never asked evenly. */
const ample = (units: number): number => Math.ceil((units * 1.25) / 1_000) * 1_000;

function warmer({ needs, refused }: Suffered, { table }: Told): readonly Cure[] {
  const need = needs.get(table.name);
  const isWritten = [...refused.keys()].some((limit) => /Write/.test(limit));
  const units = need === undefined ? 0 : ample(isWritten ? need.write : need.read);
  // A new table takes as much at once.
  if (units <= (isWritten ? 4_000 : 12_000)) return [];
  const flag = isWritten ? "warmWcu" : "warmRcu";
  return [
    {
      what: `warm throughput of ${units} ${isWritten ? "write" : "read"} units`,
      flags: { [flag]: `${units}` },
      without: [flag],
    },
  ];
}

const spread: Cure = {
  what: "each partition key spread over 10",
  flags: { shards: "10" },
  without: ["shards"],
};

/** Ten times as many values of what the index is by. */
function spreadIndex({ table, load }: Told): readonly Cure[] {
  const { attributes } = load;
  const key = table.indexes.find(({ kind }) => kind === "global")?.partitionKey;
  const parts = (attributes ?? "").split(",").map((part) => part.trim());
  const own = parts.find((part) => part.startsWith(`${key}=`));
  const values = Number(own?.split("=")[1]);
  if (key === undefined || !Number.isInteger(values) || values < 1) return [];
  const more = parts.map((part) => (part === own ? `${key}=${values * 10}` : part)).join(",");
  return [
    {
      what: `the index's key ${key} spread over 10`,
      flags: { attributes: more },
      without: ["attributes"],
    },
  ];
}

const narrower: Cure = {
  what: "indexes that hold keys alone",
  flags: { projection: "keys-only" },
  without: ["projection"],
};

const eventual: Cure = {
  what: "eventually consistent reads",
  flags: { reads: "eventual" },
  without: ["reads"],
};
