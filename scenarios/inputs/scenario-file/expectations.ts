/** Reads `expect`: checks by name, the maximum outage and bounds on metrics. */

import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { onRewrittenHistory } from "../../../properties/histories/history-rewrite.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { noLostUpdates } from "../../../properties/histories/no-lost-updates.ts";
import { outageAtMost } from "../../../properties/histories/outage-at-most.ts";
import { recoversAfterHealing } from "../../../properties/histories/recovers-after-healing.ts";
import { transactionsSerializable } from "../../../properties/histories/transactions-serializable.ts";
import { getMetricLabel } from "../../../properties/metrics/metric-labels.ts";
import { measureText } from "../../../properties/number-text.ts";
import type { Figure, Property } from "../../../properties/property.ts";
import { getSystemChecks } from "../../../properties/system-checks.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { toMs } from "../../../sim/kernel/time.ts";
import { asStrong } from "../../comparison/consistency.ts";
import { breaks, type Expectation, holds } from "../../engine/scenario.ts";
import { parseShare } from "../workload/quantities.ts";
import { type Entry, suggest } from "./entry.ts";
import { type BoundedMetric, boundedMetrics } from "./metrics.ts";
import { boundsSchema, expectSchema, maxChecks, metricsSchema } from "./schema.ts";
import { noObservableStaleReads } from "./stale-reads.ts";

/** One expectation of the file, which some systems may lack. */
export interface FileExpectation {
  readonly entry: Entry;
  /** A system's own `expect` replaces the shared expectation with the same name. */
  readonly name: string;
  /** True if the file expects requests to fail, so a run may serve none. */
  readonly expectsFailures?: boolean;
  /** Returns undefined if the system has no such check or metric. */
  forSystem(system: System): Expectation | undefined;
}

/** The checks that apply to any system, whether or not it guarantees them. */
const commonChecks: readonly Property[] = [
  // The usual check skips requests at weaker levels, so it would pass without examining them.
  {
    ...onRewrittenHistory(linearizable, (operations) => operations.map(asStrong)),
    statement:
      "All reads and writes of a key, at any consistency level, appear to take effect one at a time, each between its request and its response.",
  },
  acknowledgedWritesSurvive,
  noObservableStaleReads,
  noLostUpdates,
  transactionsSerializable,
  recoversAfterHealing,
  allServed,
];

function listChecks(system: System): readonly Property[] {
  const { guarantees = [], invariants } = getSystemChecks(system);
  return [...commonChecks, ...guarantees.map(({ property }) => property), ...invariants];
}

/** @param systems the systems that this `expect` is for */
export function readExpectations(
  entry: Entry | undefined,
  systems: readonly System[],
): readonly FileExpectation[] {
  const { holds: passing, violated, maxOutage, metrics } = entry?.fields(expectSchema) ?? {};
  const known = [...new Set(systems.flatMap(listChecks).map(({ name }) => name))];
  const readChecks = (list: Entry | undefined, expect: (check: Property) => Expectation) =>
    (list?.oneOrMore("the names of checks", maxChecks) ?? []).map((item): FileExpectation => {
      const name = item.string("the name of a check");
      if (!known.includes(name)) item.fail(`unknown check "${name}"${suggest(name, known)}`);
      return {
        entry: item,
        name,
        expectsFailures: list === violated && name === allServed.name,
        forSystem(system) {
          const check = listChecks(system).find((each) => each.name === name);
          return check && expect(check);
        },
      };
    });
  const checks = [
    ...readChecks(passing, holds),
    ...readChecks(violated, (check) => breaks(check, "the scenario file expects a violation")),
  ];
  for (const [index, { entry: item, name }] of checks.entries()) {
    if (checks.slice(0, index).some((earlier) => earlier.name === name))
      item.fail(`${name} is listed twice: expected it once, under holds or violated`);
  }
  const bounds = Object.values(metrics?.fields(metricsSchema) ?? {});
  return [
    ...checks,
    ...(maxOutage === undefined ? [] : [readMaxOutage(maxOutage)]),
    ...bounds.map((each) => readBounds(each!)),
  ];
}

function readMaxOutage(entry: Entry): FileExpectation {
  const expectation = holds(outageAtMost(entry.duration()));
  return { entry, name: entry.key, forSystem: () => expectation };
}

const serviceMetrics = ["requestsServed", "writesServed", "acknowledged"];

function readBounds(entry: Entry): FileExpectation {
  const name = entry.key;
  const metric = boundedMetrics[name]!;
  const { min, max } = entry.fields(boundsSchema(metric));
  if (min === undefined && max === undefined) entry.expected("min, max or both");
  const [atLeast, atMost] = [min, max].map((each) => each && readBound(each, metric));
  if (atLeast !== undefined && atMost !== undefined && atLeast > atMost)
    entry.fail(`the min of ${name} is above its max`);
  const range = [min && `at least ${min.value}`, max && `at most ${max.value}`]
    .filter(Boolean)
    .join(" and ");
  const { measures: sources = [name], systems, meaning } = metric;
  const check: Figure = {
    kind: "figure",
    name: `${name} ${range}`,
    label: `${getMetricLabel(name)} ${range}`,
    statement: `${meaning} It must be ${range}.`,
    source: "the scenario file",
    judge(measures) {
      const [largest] = sources
        .flatMap((source) => measures[source] ?? [])
        .sort((one, other) => other.value - one.value);
      if (largest === undefined)
        return { verdict: "unknown", checked: 0, reason: `no request gave a value for ${name}` };
      const isMet = largest.value >= (atLeast ?? 0) && largest.value <= (atMost ?? largest.value);
      const reason = `measured ${measureText(largest)}, expected ${range}`;
      return { verdict: isMet ? "holds" : "broken", checked: 1, reason };
    },
  };
  return {
    entry,
    name,
    expectsFailures:
      name === "longestOutage" ? min !== undefined : serviceMetrics.includes(name) && !!max,
    forSystem: (system) => (systems?.includes(system.name) === false ? undefined : holds(check)),
  };
}

/** Returns the bound in the unit of the run's metric. */
function readBound(entry: Entry, { unit }: BoundedMetric): number {
  if (unit === "time") return toMs(entry.duration());
  if (unit === "count")
    return entry.number({ type: "integer", minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
  const what = "a share such as 99% or 0.99";
  return parseShare(entry.text(what)) ?? entry.expected(what);
}
