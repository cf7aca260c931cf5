/** Summarizes a comparison as a table of the availability, consistency and loss of each database. */

import {
  countOf,
  countText,
  instantText,
  lengthText,
} from "../../properties/outcome/number-text.ts";
import type { OutcomeEntry } from "../../properties/outcome/outcome.ts";
import type { FaultBand } from "../../properties/result.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import { groupBy } from "../collections.ts";
import { describeFaultBand } from "../fault-descriptions.ts";
import { describeMissingFeatures } from "./column-text.ts";
import {
  describeAvailability,
  describeConsistency,
  describeIndexLag,
  describeLoss,
  describeSide,
  describeThrottling,
} from "./scorecard-cells.ts";

export interface Scorecard {
  /** Counts the configurations that stayed available, stayed consistent and lost writes. */
  readonly headline: string;
  readonly columns: readonly string[];
  readonly rows: readonly ScorecardRow[];
  /** Definitions and assumptions, as sentences. */
  readonly notes: readonly string[];
}

export interface ScorecardRow {
  readonly database: string;
  /** The consistency levels and changed settings. */
  readonly settings: string;
  /** One for each column. A cell is undefined if the run did not measure it. */
  readonly cells: readonly (OutcomeEntry | undefined)[];
  /** Why the database could not run the workload. All cells are then undefined. */
  readonly notComparable?: string;
}

interface Column {
  readonly heading: string;
  readonly describe: (system: ComparedSystem) => OutcomeEntry | undefined;
}

export function createScorecard({ systems, deadline, faults }: Comparison): Scorecard {
  const compared = systems.filter(({ notComparable }) => notComparable === undefined);
  const isMeasured = ({ describe }: Column) => compared.some((system) => describe(system));
  const sides = (["Minority", "Majority"] as const)
    .map(
      (side): Column => ({
        heading: `${side} side`,
        describe: (system) => describeSide(system, side),
      }),
    )
    .filter(isMeasured);
  const hasFaults = compared.some(({ figures: metrics }) => "availabilityDuringFaults" in metrics);
  const overall: Column = {
    heading: hasFaults ? "Availability during the faults" : "Requests served",
    describe: (system) => describeAvailability(system, hasFaults),
  };
  const sidesCoverFaults = sides.length > 0 && faults.every(({ name }) => name === "cut");
  // Without faults, a request fails because of a conflict or a limit, which is no outage.
  const availabilityColumns = hasFaults && !sidesCoverFaults ? [...sides, overall] : sides;
  const deadlineText = lengthText(deadline * 1_000);
  const columns = [
    ...(availabilityColumns.length === 0 ? [overall] : availabilityColumns),
    { heading: "Throttling", describe: describeThrottling },
    { heading: "GSI lag", describe: describeIndexLag },
    { heading: "Consistency", describe: describeConsistency },
    { heading: "Acknowledged writes lost", describe: describeLoss },
  ].filter(isMeasured);
  return {
    headline: writeHeadline(compared, availabilityColumns, sides.length > 0),
    columns: columns.map(({ heading }) => heading),
    rows: systems.map((system) => ({
      database: getDatabase(system),
      settings: describeSettings(system),
      cells: columns.map(({ describe }) =>
        compared.includes(system) ? describe(system) : undefined,
      ),
      ...(system.notComparable !== undefined && { notComparable: system.notComparable }),
    })),
    notes: [
      ...describeFaults(faults),
      availabilityColumns.length === 0
        ? `A request counts as served if it succeeded within ${deadlineText}.`
        : `Available means that at least 95 % of the requests succeeded within ${deadlineText}.`,
      ...(compared.some(describeThrottling)
        ? [
            "Throttling is not an outage. Only DynamoDB has capacity limits, and the other databases' throughput is not modeled.",
          ]
        : []),
      "Consistency and lost writes are blue only if the configuration guarantees the result. Otherwise they are gray, whatever this run showed.",
      ...listMissingFeatures(compared),
      ...new Set(compared.flatMap(describeAssumption)),
    ],
  };
}

function writeHeadline(
  systems: readonly ComparedSystem[],
  availability: readonly Column[],
  hasPartition: boolean,
): string {
  if (systems.length === 0) return "None of these databases can run the workload.";
  const isAvailable = (system: ComparedSystem) =>
    availability.every(({ describe }) => describe(system)?.tone === "good");
  const isPartlyAvailable = (system: ComparedSystem) =>
    hasPartition &&
    !isAvailable(system) &&
    availability.every(({ describe }) => (describe(system)?.tone ?? "bad") !== "bad");
  const isConsistent = (system: ComparedSystem) => describeConsistency(system).tone === "good";
  const count = (test: (system: ComparedSystem) => boolean): string => {
    const { length } = systems.filter(test);
    return length === 0 ? "none" : countText(length);
  };
  const parts = [
    availability.length > 0 &&
      (systems.some(isAvailable) || !systems.some(isPartlyAvailable)) &&
      `${count(isAvailable)} stayed available${hasPartition ? " on both sides" : ""}`,
    systems.some(isPartlyAvailable) &&
      `${count(isPartlyAvailable)} served both sides with interruptions`,
    systems.some(describeThrottling) &&
      `${count((system) => describeThrottling(system) !== undefined)} exceeded a capacity limit`,
    `${count(isConsistent)} stayed consistent as guaranteed`,
    systems.some(describeLoss) &&
      `${count((system) => describeLoss(system)?.isViolated === true)} lost acknowledged writes in this run`,
  ].filter((part) => part !== false);
  const last = parts.pop();
  const list = parts.length === 0 ? last : `${parts.join(", ")} and ${last}`;
  return `Of ${countOf(systems.length, "configuration")}, ${list}.`;
}

/** Longer lists of settings are left to the page's Setup panel. */
const maxSettingsLength = 30;

function describeLevels({ name, setup }: ComparedSystem): string | undefined {
  const { writes, reads, writeSetting = "writes" } = { ...setup, ...setup?.standard };
  if (writes === undefined) return reads === undefined ? name.split(/:(.*)/s)[1] : `${reads} reads`;
  if (reads === undefined) return `${writeSetting}=${writes}`;
  return writes === reads ? `${writes} writes and reads` : `${writes} writes, ${reads} reads`;
}

function describeSettings(system: ComparedSystem): string {
  const { setup } = system;
  const { settings = {}, writeSetting } = setup?.standard ?? setup ?? {};
  const changed = Object.entries(settings)
    .filter(([setting]) => setting !== writeSetting)
    .map(([setting, value]) => `${setting}=${value}`);
  const listed = changed.join(", ");
  const others =
    listed.length > maxSettingsLength ? countOf(changed.length, "changed setting") : listed;
  return (
    [describeLevels(system), others].filter(Boolean).join("; ") || (setup ? "default settings" : "")
  );
}

function describeFaults(faults: readonly FaultBand[]): readonly string[] {
  const [first, ...others] = faults;
  if (first === undefined) return [];
  const more = others.length === 0 ? "" : ` (and ${countOf(others.length, "more fault")})`;
  return [
    `From ${instantText(first.from, 1)} to ${instantText(first.until, 1)}, ${describeFaultBand(first)}${more}.`,
  ];
}

/** Databases that lack the same features share a sentence. */
function listMissingFeatures(systems: readonly ComparedSystem[]): readonly string[] {
  const groups = groupBy(systems, ({ missingFeatures }) =>
    describeMissingFeatures(missingFeatures),
  );
  return [...groups]
    .filter(([text]) => text !== "")
    .map(
      ([text, group]) => `Left out on ${[...new Set(group.map(getDatabase))].join(", ")}: ${text}.`,
    );
}

const getDatabase = ({ name }: ComparedSystem): string => name.split(":")[0]!;

const describeAssumption = ({ control }: ComparedSystem): readonly string[] =>
  control === undefined || control.decides.length === 0
    ? []
    : [
        `* Assumes ${control.setting}=${control.assumed}; a control run with ${control.value} does not have this violation.`,
      ];
