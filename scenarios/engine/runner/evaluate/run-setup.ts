/** Describes what a run simulated. The text is generated, so it stays true under every override. */

import {
  getSystemChecks,
  getSystemDriver,
} from "../../../../properties/contracts/system-checks.ts";
import type { RunSetup } from "../../../../properties/results/run-inputs.ts";
import type { CaseResult, FaultBand } from "../../../../properties/results/run-result.ts";
import { computeMaxItemSize } from "../../../../sim/client/workload/value-size.ts";
import { isRecorded } from "../../../../sim/client/workload/workload.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import { bytesText, countOf, lengthText } from "../../../../sim/parts/text/number-text.ts";
import { formatCapacity } from "../../capacity-text.ts";
import type { ClientGroup } from "../prepare/client-placement.ts";
import type { PreparedCase } from "../prepare/prepare.ts";
import { describeWorkload } from "./case-inputs.ts";
import {
  describeDuration,
  describeSimulatedCase,
  describeTotalRate,
  getTitle,
  listFunctionFaults,
} from "./simulated-case.ts";

/** A longer list ends with the number of its other entries. */
const maxListed = 4;

export function describeRunSetup(
  cases: readonly PreparedCase[],
  results: readonly CaseResult[],
  { workload }: { readonly workload?: unknown },
): RunSetup {
  return {
    systems: [...new Set(cases.map(getTitle))],
    text: `Setup: ${describeCases(cases, results)}`,
    summary: summarizeCases(cases, results),
    cases: results.map((each, at) => describeCases([cases[at]!], [each]) + describeSettings(each)),
    simulated: cases.map((each) => describeSimulatedCase(each, workload !== undefined)),
  };
}

/** Example: "DynamoDB, 60 requests/s for 6 s, faults of 4 s". */
function summarizeCases(cases: readonly PreparedCase[], results: readonly CaseResult[]): string {
  const findShared = (values: readonly (string | undefined)[]) =>
    new Set(values).size === 1 ? values[0] : undefined;
  const groups = cases.map(({ assembled }) => assembled.clientGroups);
  const rate = findShared(groups.map(describeTotalRate));
  const duration = findShared(groups.map((each) => each[0] && describeDuration(each)));
  const faults = results.flatMap((each) => each.faults);
  const length = findShared(
    faults.map(({ from, until }) => (until > from ? lengthText(until - from) : "")),
  );
  return [
    findShared(cases.map(getTitle)),
    duration ? `${rate ?? "requests"} for ${duration}` : rate,
    length && `faults of ${length}`,
    findShared(groups.flat().map(({ workload }) => (workload.retries ? "" : "no retries"))),
  ]
    .filter(Boolean)
    .join(", ");
}

function describeSettings({ settings }: CaseResult): string {
  const listed = settings.flatMap(({ name, value, isDefault }) =>
    isDefault ? [] : `${name}=${value}`,
  );
  return listed.length > 0 ? ` Settings: ${listed.join(", ")}.` : "";
}

function describeCases(cases: readonly PreparedCase[], results: readonly CaseResult[]): string {
  const databases = mergeCases(cases.map((each) => [describeDatabase(each)]));
  const table = mergeCases(cases.map(describeTable));
  const groups = cases.map(({ assembled }) => assembled.clientGroups.map(listWorkloadFacts));
  const facts = (groups.flat()[0] ?? []).map((_, index) =>
    mergeCases(groups.map((each) => each.flatMap((group) => group[index] || []))),
  );
  const counts = groups.map(({ length }) => [countOf(length, "group")]);
  const clients = groups.some(({ length }) => length > 1)
    ? ` of ${mergeCases(counts)} of clients, per group`
    : "";
  const sentences = [
    databases,
    table && `Table: ${table}`,
    facts.length > 0 && `Workload${clients}: ${facts.filter(Boolean).join(", ")}`,
    describeFaults(results.map(({ faults }, at) => [...faults, ...listFunctionFaults(cases[at]!)])),
  ];
  return `${sentences.filter(Boolean).join(". ")}.`;
}

/** Lists the values that the cases have, and counts those cases if others have none. */
function mergeCases(valuesByCase: readonly (readonly string[])[]): string {
  const values = [...new Set(valuesByCase.flat())];
  const count = valuesByCase.filter(({ length }) => length > 0).length;
  const listed =
    values.length > maxListed
      ? [...values.slice(0, maxListed - 1), countOf(values.length - maxListed + 1, "other")]
      : values;
  const comma = listed.some((value) => value.includes(", ")) ? ";" : ",";
  const isPair = listed.length === 2 && comma === ",";
  const text = listed
    .map((value, index) => (index > 0 && index === listed.length - 1 ? `or ${value}` : value))
    .join(isPair ? " " : `${comma} `);
  return text && count < valuesByCase.length ? `${text} in ${countOf(count, "case")}` : text;
}

/** Names the levels of the workload's reads and writes, if the database offers a choice. */
function describeDatabase(each: PreparedCase): string {
  const { system, clientGroups } = each.assembled;
  const workloads = clientGroups.flatMap(({ workload }) => (isRecorded(workload) ? [] : workload));
  const hasChoice = new Set(Object.values(getSystemDriver(system).reads)).size > 1;
  const reads = mergeCases([
    workloads.flatMap((it) => (hasChoice && it.mix.get ? describeWorkload(it).Reads! : [])),
  ]);
  const writes = mergeCases([
    workloads.flatMap(({ mix, writeConsistency }) =>
      mix.put || mix.update || mix.delete ? (writeConsistency ?? []) : [],
    ),
  ]);
  const describe = (noun: string, level: string) =>
    level && (/strong|eventual/.test(level) ? `${level} ${noun}` : `${noun} at ${level}`);
  const levels =
    reads === writes
      ? describe("reads and writes", reads)
      : joinWithAnd([describe("reads", reads), describe("writes", writes)].filter(Boolean));
  return `${getTitle(each)}${levels && ` (${levels})`}`;
}

/** Only a system that meters its usage has capacity units. */
function describeTable({ chosen: { table }, assembled }: PreparedCase): readonly string[] {
  if (!table || table.isImplicit || !getSystemChecks(assembled.system).meter) return [];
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
  return [parts.filter(Boolean).join(", ")];
}

/** Every group has the same number of entries. One that does not apply is empty. */
function listWorkloadFacts({ workload, from, until }: ClientGroup): readonly string[] {
  const { Rate: rate, Requests: requests, Keys: keys = "" } = describeWorkload(workload);
  return [
    `${rate ? `${rate.replace(" per second", " requests per second")} (${requests})` : requests} for ${lengthText(until - from)}`,
    keys,
    isRecorded(workload) ? "" : `${bytesText(computeMaxItemSize(workload))} items`,
    workload.retries ? "" : "no retries",
  ];
}

function describeFaults(faultsByCase: readonly (readonly FaultBand[])[]): string {
  const describePeriod = ({ from, until }: FaultBand) =>
    `at ${lengthText(from)} for ${lengthText(until - from)}`;
  const periods = [...new Set(faultsByCase.flat().map(describePeriod))];
  if (periods.length === 0) return "No fault";
  const isShared = periods.length === 1;
  // The charts name the machine that had a role.
  const describe = (fault: FaultBand) =>
    `${fault.summary.replace(/ \(\S+-\d+\)/g, "")}${isShared ? "" : ` ${describePeriod(fault)}`}`;
  const clauses = faultsByCase.map((faults) =>
    faults.length > 2
      ? [`${countOf(faults.length, "fault")} occurred`]
      : faults.slice(0, 1).map(() => joinWithAnd(faults.map(describe))),
  );
  return `Fault${isShared ? ` ${periods[0]}` : "s"}: ${mergeCases(clauses)}`;
}
