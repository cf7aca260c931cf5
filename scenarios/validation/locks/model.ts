import { count } from "../../../sim/parts/setting.ts";
import { estimateProportion } from "../estimates.ts";
import type { Model } from "../model.ts";
import { type LockCounts, runLocks } from "./run.ts";

const source = "modeling choice";

const settings = {
  transactions: count({
    default: 10,
    least: 1,
    meaning: "T: the number of concurrent transactions.",
    source,
  }),
  changes: count({
    default: 5,
    least: 1,
    meaning: "A: the number of rows that each transaction updates.",
    source,
  }),
  rows: count({ default: 1_000, least: 1, meaning: "D: the total number of rows.", source }),
};

/** Measures lock-wait and deadlock rates in the same MySQL model that scenarios use. */
export const locksModel: Model<typeof settings, LockCounts> = {
  name: "locks",
  about: "MySQL transactions that update random rows",
  usualSamples: 20_000,
  settings,
  measured: [],
  refuse({ transactions, changes, rows }) {
    if (transactions > 1_000) return `expected at most 1000 transactions, got ${transactions}`;
    return changes * 2 > rows
      ? `a transaction can update at most half of the ${rows} rows, got ${changes}`
      : undefined;
  },
  run: runLocks,
  measures: {
    waits: {
      about: "fraction of updates that wait for a lock",
      unit: "share",
      of: ({ waits, changes }) => estimateProportion(waits, changes),
    },
    deadlocks: {
      about: "fraction of transactions aborted by a deadlock",
      unit: "share",
      of: ({ deadlocks, ended }) => estimateProportion(deadlocks, ended),
    },
  },
};
