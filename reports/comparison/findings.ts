/** Summarizes a comparison in one sentence per distinct behavior. */

import { withStandardNames } from "../../properties/metrics/metric-aliases.ts";
import { countOf, lengthText } from "../../properties/outcome/number-text.ts";
import type { Measure } from "../../properties/property.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import { minOutage } from "../../sim/client/outage.ts";
import { groupBy } from "../collections.ts";
import { findCheckLabel, getCheckResult, listCheckNames } from "./check-names.ts";
import { formatSystemMetric } from "./metric-text.ts";

/**
 * Returns one sentence for each of the scenario's checks, followed by one sentence for each
 * distinct behavior. Databases that behaved the same share a sentence.
 */
export function summarizeComparison({ systems }: Comparison): readonly string[] {
  const behaviorSentences = [...groupBy(systems, describeBehavior)].map(
    ([behavior, group]) => `${joinNames(group.map(({ name }) => name))} ${behavior}.`,
  );
  return [
    ...listCheckNames(systems).flatMap((name) => describeCheck(name, systems)),
    ...behaviorSentences,
  ];
}

/** For example, "No lost updates: violated on cassandra:ONE." */
function describeCheck(name: string, systems: readonly ComparedSystem[]): readonly string[] {
  const listSystemsWithVerdict = (targetVerdict: string) =>
    systems
      .filter(({ checks }) =>
        checks.some((one) => one.name === name && one.verdict === targetVerdict),
      )
      .map((system) => system.name);
  const [holding, broken] = [listSystemsWithVerdict("holds"), listSystemsWithVerdict("broken")];
  if (holding.length + broken.length === 0) return [];
  const label = findCheckLabel(systems, name);
  const sentence = `${label[0]!.toUpperCase()}${label.slice(1)}`;
  if (broken.length === 0) return [`${sentence}: not violated on any database in this run.`];
  const names = systems
    .filter((system) => broken.includes(system.name))
    .map((system) => `${system.name}${describeAssumption(system, name)}`);
  return [`${sentence}: violated on ${joinNames(names)}.`];
}

const describeAssumption = ({ control }: ComparedSystem, check: string): string =>
  control?.decides.includes(check) ? ` (assuming ${control.setting}=${control.assumed})` : "";

const joinNames = (names: readonly string[]): string =>
  names.length === 1 ? names[0]! : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

function describeBehavior(system: ComparedSystem): string {
  const { notComparable } = system;
  const metrics = withStandardNames(system.figures);
  if (notComparable !== undefined) return `could not be compared, because ${notComparable}`;
  const partitionBehavior = describePartitionWrites(metrics);
  return [
    partitionBehavior ?? describeAvailability(system),
    ...("throttledRequestShare" in metrics
      ? [`throttled ${formatPart(system, "throttledRequestShare")} requests`]
      : []),
    `${describeConsistency(system)}${describeAssumption(system, "linearizable")}`,
    ...describeIndexReads(metrics),
  ].join("; ");
}

/** Describes index consistency, if clients queried an index. */
function describeIndexReads(metrics: ComparedSystem["figures"]): readonly string[] {
  const { indexLagP50: lag, indexOwnWriteMissRate: missedOwnWrites } = metrics;
  if (missedOwnWrites === undefined) return [];
  if (missedOwnWrites.value === 0) return ["index queries returned all of the client's own writes"];
  const lagNote = lag === undefined ? "" : `, which lagged by ${lengthText(lag.value * 1_000)}`;
  return [`clients' own writes were missing from the index${lagNote}`];
}

/** Returns undefined if there was no network partition or no write was sent during it. */
function describePartitionWrites(metrics: ComparedSystem["figures"]): string | undefined {
  const minority = metrics.writeAvailabilityMinority;
  if (minority === undefined) return undefined;
  // A system may accept writes on a side for only part of the time, such as after a failover.
  const minAcceptedShare = 0.1;
  const accepts = (share: Measure | undefined) =>
    share === undefined || share.value >= minAcceptedShare;
  const majorityAccepted = accepts(metrics.writeAvailabilityMajority);
  if (accepts(minority)) {
    if (!majorityAccepted)
      return "accepted writes only on the minority side of the network partition";
    return (metrics.availabilityMajorityAfterFailover?.value ?? 0) > 0
      ? "accepted writes on the minority side of the network partition, and on the majority side after a failover"
      : "accepted writes on both sides of the network partition";
  }
  return majorityAccepted
    ? "rejected writes on the minority side of the network partition"
    : "accepted almost no writes on either side of the network partition";
}

function describeAvailability(system: ComparedSystem): string {
  const { figures: metrics, atLeast = [] } = system;
  const { availabilityDuringFaults: share, longestOutage: outage } = metrics;
  if (share === undefined) return `served ${formatPart(system, "availability")} requests`;
  if (outage === undefined || outage.value * 1_000 < minOutage)
    return `served ${formatPart(system, "availabilityDuringFaults")} requests during the faults`;
  if (atLeast.includes("longestOutage"))
    return `had a write outage of at least ${lengthText(outage.value * 1_000)}`;
  // Round to one significant digit, so that similar databases share a sentence.
  const rounded = Number((outage.value * 1_000).toPrecision(1));
  return `had a write outage of about ${lengthText(rounded)}`;
}

/** Formats a share before a noun: "12 % of", or "3 of 7" for a small sample. */
const formatPart = (system: ComparedSystem, name: string): string =>
  `${formatSystemMetric(system, name)}${system.smallSamples?.[name] === undefined ? " of" : ""}`;

function describeConsistency(system: ComparedSystem): string {
  const { figures: metrics, linearizable } = system;
  const { divergentKeys, staleReads } = metrics;
  if (linearizable.verdict === "holds") {
    const isGuaranteed = getCheckResult(linearizable) === "guaranteed";
    return `the history was linearizable, ${isGuaranteed ? "as guaranteed" : "which is not guaranteed"}`;
  }
  if (linearizable.verdict === "unknown") return "the linearizability check was inconclusive";
  if (divergentKeys !== undefined && divergentKeys.value > 0) {
    return `${countOf(divergentKeys.value, "key")} diverged`;
  }
  if (staleReads !== undefined && staleReads.value > 0) {
    return `${formatPart(system, "staleReads")} reads were stale`;
  }
  return "the history was not linearizable";
}
