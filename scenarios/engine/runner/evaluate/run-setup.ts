/** Describes what a run simulated. The text is generated, so it stays true under every override. */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import {
  formatRunSetup,
  formatSetupLine,
  summarizeFaults,
} from "../../../../properties/outcome/setup-line.ts";
import type { RunSetup, SimulatedCase } from "../../../../properties/results/run-inputs.ts";
import type { CaseResult, RunResult } from "../../../../properties/results/run-result.ts";
import { computeMaxItemSize } from "../../../../sim/client/workload/value-size.ts";
import { isRecorded } from "../../../../sim/client/workload/workload.ts";
import { bytesText, countOf, lengthText } from "../../../../sim/parts/text/number-text.ts";
import { formatCapacity } from "../../capacity-text.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { describeWorkload } from "./case-inputs.ts";
import { describeSimulatedCase } from "./simulated-case.ts";

/** A longer list ends with the number of its other entries. */
const maxListed = 4;

export function describeRunSetup(
  cases: readonly PreparedCase[],
  run: RunResult,
  { workload }: { readonly workload?: unknown },
): RunSetup {
  const simulated = cases.map((each) => describeSimulatedCase(each, workload !== undefined));
  return {
    systems: [...new Set(simulated.map(({ database }) => database))],
    text: `Setup: ${formatRunSetup(run, "usual", simulated)}`,
    summary: formatRunSetup(run, "brief", simulated)!,
    cases: cases.map((each, at) => describeCase(each, simulated[at]!, run.cases[at]!)),
    simulated,
  };
}

/** Follows the setup line's database and faults with the details that it omits. */
function describeCase(
  prepared: PreparedCase,
  { load, hasNoRetries, assumed, ...database }: SimulatedCase,
  { name, faults, settings }: CaseResult,
): string {
  const groups = prepared.assembled.clientGroups.map(listWorkloadFacts);
  const facts = groups[0]?.map((_, at) => listValues(groups.map((group) => group[at]!)));
  const clients =
    groups.length > 1 ? ` of ${countOf(groups.length, "group")} of clients, per group` : "";
  const table = describeTable(prepared);
  const changed = settings.flatMap((it) => (it.isDefault ? [] : `${it.name}=${it.value}`));
  const sentences = [
    formatSetupLine([{ ...database, label: name, faults: summarizeFaults(faults) }]),
    table && `Table: ${table}.`,
    facts && `Workload${clients}: ${facts.filter(Boolean).join(", ")}.`,
    changed.length > 0 && `Settings: ${changed.join(", ")}.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Joins the distinct values that are not empty with "or". */
function listValues(all: readonly string[]): string {
  const values = [...new Set(all.filter(Boolean))];
  const listed =
    values.length > maxListed
      ? [...values.slice(0, maxListed - 1), countOf(values.length - maxListed + 1, "other")]
      : values;
  const comma = listed.some((value) => value.includes(", ")) ? ";" : ",";
  const isPair = listed.length === 2 && comma === ",";
  return listed
    .map((value, index) => (index > 0 && index === listed.length - 1 ? `or ${value}` : value))
    .join(isPair ? " " : `${comma} `);
}

/** Only a system that meters its usage has capacity units. */
function describeTable({ chosen: { table }, assembled }: PreparedCase): string | undefined {
  if (!table || table.isImplicit || !getSystemChecks(assembled.system).meter) return undefined;
  const indexes = table.indexes.map(
    ({ kind, capacity }) =>
      `${kind === "global" ? "a GSI" : "an LSI"}${capacity && table.capacity.mode === "provisioned" ? ` (${formatCapacity(capacity)})` : ""}`,
  );
  const parts = [
    formatCapacity(table.capacity),
    table.regions && `in ${countOf(table.regions.length, "Region")}`,
    indexes.length > 0 &&
      `with ${indexes.length > 1 ? countOf(indexes.length, "index", "indexes") : indexes[0]}`,
  ];
  return parts.filter(Boolean).join(", ");
}

/** Every group has the same number of entries. One that does not apply is empty. */
function listWorkloadFacts({ workload, from, until }: ClientGroup): readonly string[] {
  const {
    Rate: rate,
    Requests: requests,
    Keys: keys = "",
    "Read back": readBack,
  } = describeWorkload(workload);
  return [
    `${rate ? `${rate.replace(" per second", " requests per second")} (${requests})` : requests} for ${lengthText(until - from)}`,
    keys,
    isRecorded(workload) ? "" : `${bytesText(computeMaxItemSize(workload))} items`,
    readBack ? `a read of ${readBack}` : "",
    workload.retries ? "" : "no retries",
  ];
}
