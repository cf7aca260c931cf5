/** Describes a case's voters, its joins and removals, and its clients' Region switches. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import type { CaseFacts, MembershipFacts } from "../results/case-facts.ts";

export function listTopologyRows({ voters = {}, membership = [], regionSwitches = [] }: CaseFacts) {
  const places = Object.entries(voters).map(([zone, count]) => `${count} in ${zone}`);
  const switches = regionSwitches.map(
    ({ region, count, first, last }) =>
      `${countOf(count, "client switch", "client switches")} to ${region} ${describePeriod(first, last)}`,
  );
  const rows: (readonly [name: string, text: string])[] = [
    ["voters", places.join(", ")],
    ["membership", [...groupBy(membership, describeChange)].map(describeChanges).join("; ")],
    ["routing", switches.join("; ")],
  ];
  return rows.filter(([, text]) => text !== "");
}

function describeChange({ kind, streaming, completedAt }: MembershipFacts): string {
  if (completedAt === undefined)
    return `had not ${kind === "join" ? "joined" : "left"} when the workload ended`;
  const method = streaming === undefined ? "" : ` ${streaming ? "after" : "without"} streaming`;
  return (kind === "join" ? "joined" : "left") + method;
}

function describeChanges([text, changes]: readonly [string, readonly MembershipFacts[]]): string {
  const times = changes.flatMap(({ completedAt }) => completedAt ?? []);
  const period =
    times.length > 0 ? ` ${describePeriod(Math.min(...times), Math.max(...times))}` : "";
  return `${joinWithAnd(changes.map(({ machine }) => machine))} ${text}${period}`;
}

function describePeriod(first: number, last: number): string {
  const [from, until] = [lengthText(first), lengthText(last)];
  return from === until ? `at ${from}` : `from ${from} to ${until}`;
}

/** A run in which a planned event did not happen says nothing about that event. */
export function describeUntestedEvent(facts: CaseFacts): string | undefined {
  const { ineffectiveFaults, membership, lags } = facts;
  if (ineffectiveFaults) return `${countOf(ineffectiveFaults, "fault")} had no effect`;
  if (lags?.some(({ backfill }) => backfill && backfill.until === undefined))
    return "the run ended before a GSI's backfill was complete";
  return membership?.some(({ completedAt }) => completedAt === undefined)
    ? "the workload ended before a join or removal was complete"
    : undefined;
}
