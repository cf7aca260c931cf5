/**
 * Tests which anomalies each PostgreSQL and MySQL isolation level allows. It runs random schedules
 * from 400 seeds and checks what their reads returned. The expected results come from
 * github.com/ept/hermitage.
 */

import test from "ava";
import { createStreams, type RandomStream } from "../../../sim/kernel/random/random.ts";
import { play } from "../../../sim/systems/relational/schedule.test-helper.ts";
import type { Config } from "../../../sim/systems/relational/settings.ts";
import { checkKnownVersions } from "../../checks/transactions/known-versions.ts";
import type {
  Anomaly,
  RegisterOperation,
  Transaction,
} from "../../checks/transactions/transaction-history.ts";

const seeds = 400;
const before = { x: 1, y: 2 };
/** Rows that do not exist initially. */
const absent = ["p", "q"];
const keys = [...Object.keys(before), ...absent];

/**
 * Draws two to four interleaved transactions of up to four steps each. A fifth of them roll back.
 */
function drawSchedule(random: RandomStream): string {
  let value = 10;
  const left = Array.from({ length: 2 + random.below(3) }, (_, index) => {
    const steps = Array.from({ length: 2 + random.below(3) }, () => {
      const key = keys[random.below(keys.length)]!;
      value += 1;
      if (random.below(2) === 0) return `u${index + 1}(${key}=${value})`;
      return random.below(4) === 0 ? `r${index + 1}(all)` : `r${index + 1}(${key})`;
    });
    return [...steps, `${random.below(5) === 0 ? "a" : "c"}${index + 1}`];
  });
  const schedule: string[] = [];
  while (left.some((steps) => steps.length > 0)) {
    const step = left[random.below(left.length)]!.shift();
    if (step !== undefined) schedule.push(step);
  }
  return schedule.join(" ");
}

/** A writer locks a row until its transaction ends, so a row's versions are in write order. */
function buildHistory(told: readonly string[]): readonly Transaction<RegisterOperation>[] {
  const versions = new Map<string, number>();
  const written = new Map<string, number>();
  const write = (key: string, value: number): RegisterOperation => {
    const version = (versions.get(key) ?? 0) + 1;
    versions.set(key, version);
    written.set(`${key}=${value}`, version);
    return { kind: "write", key, value, version };
  };
  const read = (key: string, value: number | null): RegisterOperation => ({
    kind: "read",
    key,
    value,
    version: value === null ? 0 : written.get(`${key}=${value}`)!,
  });
  const operations = new Map<string, RegisterOperation[]>([
    ["0", Object.entries(before).map(([key, value]) => write(key, value))],
  ]);
  const committed = new Set(["0"]);
  for (const line of told) {
    const [, verb, actor, key = "", result = ""] = /^(\w)(\d)(?:\((\w+).*\))? (.*)$/.exec(line)!;
    const own = operations.get(actor!) ?? [];
    operations.set(actor!, own);
    if (verb === "c" && result === "done") committed.add(actor!);
    else if (verb === "u" && /^\d+$/.test(result)) own.push(write(key, Number(result)));
    else if (verb === "r" && key === "all" && (result === "nothing" || result.includes("="))) {
      const rows = new Map(result.split(",").map((row) => row.split("=") as [string, string]));
      for (const each of keys) own.push(read(each, rows.has(each) ? Number(rows.get(each)) : null));
    } else if (verb === "r" && result === "nothing") own.push(read(key, null));
    else if (verb === "r" && /^\d+$/.test(result)) own.push(read(key, Number(result)));
  }
  return [...operations].map(([actor, own]) => ({
    name: `T${actor}`,
    process: actor,
    invoked: 0,
    completed: Number.POSITIVE_INFINITY,
    status: committed.has(actor) ? "ok" : "fail",
    operations: own,
  }));
}

/** The anomalies in Hermitage's table, subdivided where a level prevents only part of one. */
type AnomalyName =
  | "dirty write"
  | "read of undone data"
  | "read of an intermediate value"
  | "circular information flow"
  | "lost update"
  | "read skew"
  | "read skew of a transaction that writes"
  | "write skew"
  | "write skew on a condition";

function nameOf(
  { name, called, cycle }: Anomaly,
  history: readonly Transaction<RegisterOperation>[],
): AnomalyName {
  const has = (wanted: string): boolean => cycle.some(({ kind }) => kind === wanted);
  switch (name) {
    case "G0":
      return "dirty write";
    case "G1a":
      return "read of undone data";
    case "G1b":
      return "read of an intermediate value";
    case "G1c":
      return "circular information flow";
    case "lost-update":
      return "lost update";
    case "internal":
    case "fractured-read":
    case "causality-violation":
      return "read skew";
    case "G-single":
      if (called === "lost update") return called;
      return has("wr") ? "read skew" : "read skew of a transaction that writes";
    case "G2-item": {
      if (called === "lost update") return called;
      const looked = cycle.filter(({ kind }) => kind === "rw");
      const isOfMissing = looked.every(({ from, key }) =>
        history[from]!.operations.some((each) => each.key === key && each.value === null),
      );
      return isOfMissing ? "write skew on a condition" : "write skew";
    }
    default:
      throw new RangeError(`expected an anomaly that a level of isolation may have, got ${name}`);
  }
}

/** Maps each anomaly to the first schedule that shows it, with an explanation. */
function findAnomalies(
  level: string,
  changes: Partial<Config> = {},
): ReadonlyMap<AnomalyName, string> {
  const found = new Map<AnomalyName, string>();
  for (let seed = 1; seed <= seeds; seed += 1) {
    const schedule = drawSchedule(createStreams(seed)("schedule"));
    const transactions = buildHistory(play(level, `${schedule} +5000`, changes, before).told);
    for (const anomaly of checkKnownVersions({ transactions }).anomalies) {
      const name = nameOf(anomaly, transactions);
      if (!found.has(name)) found.set(name, `seed ${seed}: ${schedule}: ${anomaly.proof}`);
    }
  }
  return found;
}

const skews = ["write skew", "write skew on a condition"] as const;
const committed = [
  "lost update",
  "read skew",
  "read skew of a transaction that writes",
  ...skews,
] as const;

const expected = {
  "postgresql read-committed": committed,
  "postgresql repeatable-read": skews,
  "postgresql serializable": [],
  "mysql read-uncommitted": [
    "circular information flow",
    "read of an intermediate value",
    "read of undone data",
    ...committed,
  ],
  "mysql read-committed": committed,
  "mysql repeatable-read": ["lost update", "read skew of a transaction that writes", ...skews],
  "mysql serializable": [],
} as const satisfies Readonly<Record<string, readonly AnomalyName[]>>;

for (const [level, allowed] of Object.entries(expected)) {
  test(`${level} shows exactly the anomalies that it allows within ${seeds} seeds [slow]`, (t) => {
    const found = findAnomalies(level);
    t.deepEqual([...found.keys()].sort(compare), [...allowed].sort(compare), shown(found));
  });
}

test("releasing locks after each statement also allows dirty writes", (t) => {
  const found = findAnomalies("mysql serializable", { bugs: ["locks-end-with-the-statement"] });
  t.true(found.has("dirty write"), shown(found));
});

const shown = (found: ReadonlyMap<AnomalyName, string>): string =>
  [...found].map((each) => each.join(": ")).join("\n");

const compare = (one: string, other: string): number => (one < other ? -1 : 1);
