/** Summarizes a comparison as a table of the availability, consistency and loss of each database. */

import { capDefinition, classifyCap, withCapLabel } from "../../properties/outcome/cap.ts";
import {
  countOf,
  countText,
  instantText,
  lengthText,
} from "../../properties/outcome/number-text.ts";
import {
  isProblem,
  type Scorecard,
  type ScorecardColumn,
} from "../../properties/outcome/scorecard.ts";
import type { FaultBand } from "../../properties/result.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../collections.ts";
import { describeFaultBand } from "../fault-descriptions.ts";
import { describeMissingFeatures } from "./column-text.ts";
import {
  describeAvailability,
  describeConsistency,
  describeIndexLag,
  describeLoss,
  describeOutage,
  describeSide,
  describeThrottling,
} from "./scorecard-cells.ts";

type Column = ScorecardColumn<ComparedSystem>;

/** The headline counts the configurations that stayed available, stayed consistent and lost writes. */
export function createScorecard({
  systems,
  deadline,
  faults,
}: Comparison): Scorecard & { readonly headline: string } {
  const compared = systems.filter(({ notComparable }) => notComparable === undefined);
  const isMeasured = ({ describe }: Column) => compared.some((system) => describe(system));
  const sides = (["Minority", "Majority"] as const)
    .map(
      (side): Column => ({
        heading: `${side} side served`,
        describe: (system) => describeSide(system, side),
      }),
    )
    .filter(isMeasured);
  const hasFaults = compared.some(({ figures: metrics }) => "availabilityDuringFaults" in metrics);
  const overall: Column = {
    heading: hasFaults ? "Served during the faults" : "Requests served",
    describe: (system) => describeAvailability(system, hasFaults),
  };
  const sidesCoverFaults = sides.length > 0 && faults.every(({ name }) => name === "cut");
  // Without faults, a request fails because of a conflict or a limit, which is no outage.
  const availabilityColumns = hasFaults && !sidesCoverFaults ? [...sides, overall] : sides;
  const deadlineText = lengthText(deadline * 1_000);
  const columns = [
    ...(availabilityColumns.length === 0 ? [overall] : availabilityColumns),
    ...(hasFaults && sides.length === 0
      ? [{ heading: "Longest write outage", describe: describeOutage }]
      : []),
    { heading: "Throttled", describe: describeThrottling },
    { heading: "GSI lag", describe: describeIndexLag },
    { heading: "Consistency", describe: describeConsistency },
    { heading: "Lost writes", describe: describeLoss },
  ].filter(isMeasured);
  return {
    headline:
      writeHeadline(compared, availabilityColumns, sides.length > 0) + countCapLabels(compared),
    subject: "Database",
    columns: columns.map(({ heading }) => heading),
    rows: systems.map((system) => ({
      name: withCapLabel(system.name, describeCap(system)),
      detail: describeSettings(system),
      cells: columns.map(({ describe }) =>
        compared.includes(system) ? describe(system) : undefined,
      ),
      absence: system.notComparable && `Not compared, because ${system.notComparable}`,
    })),
    notes: [
      ...describeFaults(faults),
      `A request counts as served if it succeeded within ${deadlineText}${availabilityColumns.length > 0 ? ", and available means that at least 95 % were served" : ""}.`,
      ...(compared.some(describeCap) ? [capDefinition] : []),
      ...(compared.some(describeThrottling)
        ? [
            "Throttling is not an outage. Only DynamoDB has capacity limits, and the other databases' throughput is not modeled.",
          ]
        : []),
      ...listMissingFeatures(compared),
      ...new Set(compared.flatMap(describeAssumption)),
    ],
  };
}

const describeCap = (system: ComparedSystem) =>
  classifyCap(
    (system.linearizable.verdict === "unknown" || system.figures.lost?.value) &&
      [describeConsistency(system), describeLoss(system)].some(isProblem)
      ? "broken"
      : system.linearizable.verdict,
    system.sides,
  );

function countCapLabels(systems: readonly ComparedSystem[]): string {
  const labels = groupBy(
    systems.flatMap((each) => describeCap(each) ?? []),
    ({ text, detail }) => `${detail} (${text})`,
  );
  const counts = [...labels].map(([label, { length }]) => `${length} ${label}`);
  return counts.length === 0 ? "" : ` By the end of the network partition, ${joinWithAnd(counts)}.`;
}

function writeHeadline(
  systems: readonly ComparedSystem[],
  availability: readonly Column[],
  hasPartition: boolean,
): string {
  if (systems.length === 0) return "None of these databases can run the workload.";
  const isAvailable = (system: ComparedSystem) =>
    availability.every(({ describe }) => describe(system)?.tone === "good");
  const isConsistent = (system: ComparedSystem) => describeConsistency(system).tone === "good";
  const count = (test: (system: ComparedSystem) => boolean): string => {
    const { length } = systems.filter(test);
    return length === 0 ? "none" : countText(length);
  };
  const parts = [
    availability.length > 0 &&
      `${count(isAvailable)} stayed available${hasPartition ? " on both sides throughout" : ""}`,
    systems.some(describeThrottling) &&
      `${count((system) => describeThrottling(system) !== undefined)} exceeded a capacity limit`,
    `${count(isConsistent)} stayed consistent as guaranteed`,
    systems.some(describeLoss) &&
      `${count((system) => isProblem(describeLoss(system)))} lost acknowledged writes in this run`,
  ].filter((part) => part !== false);
  return `Of ${countOf(systems.length, "configuration")}, ${joinWithAnd(parts)}.`;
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
