/** Summarizes a comparison in one sentence per distinct behavior. */

import type { ComparedSystem, Comparison } from "../../properties/comparison-result.ts";
import { countOf, lengthText, shareText } from "../../properties/number-text.ts";
import { listCheckNames } from "./check-names.ts";

/**
 * Returns one sentence for each of the scenario's checks, followed by one sentence for each
 * distinct behavior. Databases that behaved the same share a sentence.
 */
export function summarizeComparison({ systems }: Comparison): readonly string[] {
  const namesByBehavior = new Map<string, string[]>();
  for (const system of systems) {
    const behavior = describeBehavior(system);
    const names = namesByBehavior.get(behavior);
    if (names === undefined) namesByBehavior.set(behavior, [system.name]);
    else names.push(system.name);
  }
  const behaviorSentences = [...namesByBehavior].map(
    ([description, names]) => `${joinNames(names)} ${description}.`,
  );
  return [
    ...listCheckNames(systems).flatMap((name) => describeCheck(name, systems)),
    ...behaviorSentences,
  ];
}

/** For example, "Money moves once: violated on cassandra:ONE." */
function describeCheck(name: string, systems: readonly ComparedSystem[]): readonly string[] {
  const listSystemsWithVerdict = (wanted: string) =>
    systems
      .filter(({ checks }) => checks.some((one) => one.name === name && one.verdict === wanted))
      .map((system) => system.name);
  const [holding, broken] = [listSystemsWithVerdict("holds"), listSystemsWithVerdict("broken")];
  if (holding.length + broken.length === 0) return [];
  const spacedName = name.replaceAll("-", " ");
  const sentence = `${spacedName[0]!.toUpperCase()}${spacedName.slice(1)}`;
  if (broken.length === 0) return [`${sentence}: holds on every database that responded.`];
  return [`${sentence}: violated on ${joinNames(broken)}.`];
}

const joinNames = (names: readonly string[]): string =>
  names.length === 1 ? names[0]! : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

function describeBehavior(system: ComparedSystem): string {
  // `figures` holds the measured metrics. It is empty if the system supported none of the requests.
  const { figures, unsupported } = system;
  if (Object.keys(figures).length === 0) return `did not support ${unsupported.join(", ")}`;
  const partitionBehavior = describePartitionWrites(figures);
  return [
    partitionBehavior ?? describeAvailability(system),
    describeConsistency(system),
    ...describeIndexReads(system),
    ...describeUnsupported(system),
  ].join("; ");
}

/** Describes index consistency, if clients queried an index. */
function describeIndexReads({ figures }: ComparedSystem): readonly string[] {
  // `indexUnlikeOwnWrites` measures index queries that did not reflect the client's own writes.
  const { indexLagP50: lag, indexUnlikeOwnWrites: missing } = figures;
  if (missing === undefined) return [];
  if (missing.value === 0) return ["index queries returned all of the client's own writes"];
  const lagNote = lag === undefined ? "" : `, which lagged by ${lengthText(lag.value * 1_000)}`;
  return [`clients' own writes were missing from the index${lagNote}`];
}

const describeUnsupported = ({ unsupported }: ComparedSystem): readonly string[] =>
  unsupported.length === 0 ? [] : [`did not support ${unsupported.join(", ")}`];

/** Returns undefined if there was no network partition or no write was sent during it. */
function describePartitionWrites(figures: ComparedSystem["figures"]): string | undefined {
  const minority = figures.writeAvailabilityMinority;
  if (minority === undefined) return undefined;
  const [minorityAccepted, majorityAccepted] = [minority, figures.writeAvailabilityMajority].map(
    (share) => share === undefined || share.value >= 0.5,
  );
  if (minorityAccepted) {
    return majorityAccepted
      ? "accepted writes on both sides of the network partition"
      : "accepted writes only on the minority side of the network partition";
  }
  return majorityAccepted
    ? "rejected writes on the minority side of the network partition"
    : "accepted no writes on either side of the network partition";
}

function describeAvailability({ figures }: ComparedSystem): string {
  const { availabilityDuringFaults: share, longestOutage: outage } = figures;
  if (share === undefined) return "served requests throughout";
  if (outage === undefined) return `served ${shareText(share.value)} of requests during the faults`;
  // Round to one significant digit, so that similar databases share a sentence.
  const rounded = Number((outage.value * 1_000).toPrecision(1));
  return `had a write outage of about ${lengthText(rounded)}`;
}

function describeConsistency({ figures, linearizable }: ComparedSystem): string {
  const { divergentKeys, staleReads } = figures;
  if (linearizable.verdict === "holds") return "the history was linearizable";
  if (linearizable.verdict === "unknown") return "the linearizability check was inconclusive";
  if (divergentKeys !== undefined && divergentKeys.value > 0) {
    return `${countOf(divergentKeys.value, "key")} diverged`;
  }
  if (staleReads !== undefined && staleReads.value > 0) {
    return `${shareText(staleReads.value)} of reads were stale`;
  }
  return "the history was not linearizable";
}
