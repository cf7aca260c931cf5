/** Words a capacity limit, and the time at which a plan reaches it. */

import { countText, plainText } from "../../sim/parts/text/number-text.ts";
import type { ReachedLimit } from "./capacity-plan.ts";

export function describeShortfall(reached: ReachedLimit): string {
  const { resource, resourceKind, direction, kind, key, scalingMaximum } = reached;
  const name = `${resourceKind === "gsi" ? "GSI" : "table"} ${resource}`;
  const unit = direction === "read" ? "RCU" : "WCU";
  const needs = `needs ${plainText(reached.demand)} ${unit}`;
  const limit = plainText(reached.limit);
  if (reached.largeRequest !== undefined) {
    const { kind: request, units, available } = reached.largeRequest;
    const need = `one ${request} ${request === "write" ? "to" : "of"} ${name} needs ${countText(Math.round(units))} ${direction} units`;
    const burst = `${countText(Math.round(available))} units of burst capacity`;
    return request === direction
      ? `${need}, and several can arrive close together, while it has ${limit} ${unit} and at most ${burst}`
      : `${need}, and it has ${limit} ${unit} and ${burst}`;
  }
  switch (kind) {
    case "provisioned":
      if (scalingMaximum === undefined) return `${name} ${needs} and has ${limit} provisioned`;
      if (reached.limit >= scalingMaximum)
        return `${name} ${needs}, and auto scaling stops at its maximum of ${limit}`;
      return `${name} ${needs} and has ${limit} provisioned, because auto scaling is too slow${reached.demand > scalingMaximum ? `, and its maximum is ${plainText(scalingMaximum)}` : ""}`;
    case "partition":
      return `${key === undefined ? "one partition" : `the partition that holds ${key}`} in ${name} ${needs}, and a partition serves ${limit}`;
    case "previous-peak":
      return `${name} ${needs}, and its warm throughput is ${limit}`;
    case "maximum":
      return `${name} ${needs}, and its on-demand maximum is ${limit}`;
    case "quota":
      return `${name} ${needs}, and the per-table quota is ${limit}`;
  }
}

export const describeReachedLimit = (limit: ReachedLimit): string =>
  `${limit.reason}, first at ${formatLongTime(limit.from)} and last at ${formatLongTime(limit.until)}: ${describeShortfall(limit)}`;

export const formatStart = (at: number): string =>
  at < 1_000_000 ? "immediately" : `after ${formatLongTime(at)}`;

/** The singular, the plural, the size in µs, and the smallest amount that is shown in the unit. */
const timeUnits = [
  ["day", "days", 86_400e6, 1],
  ["h", "h", 3_600e6, 1],
  ["min", "min", 60e6, 2],
  ["s", "s", 1e6, 0],
] as const;

/** Formats µs in seconds, minutes, hours or days: 100 s, 12.5 min, 1 day. */
export function formatLongTime(micros: number): string {
  const [singular, plural, size] = timeUnits.find(([, , unit, min]) => micros >= unit * min)!;
  const amount = Number((micros / size).toPrecision(3));
  return `${amount}\u00a0${amount === 1 ? singular : plural}`;
}
