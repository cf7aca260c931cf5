/** Selects the findings of a cell's run that the grid shows, and classifies the cell by the worst. */

import { slowWait } from "../../sim/client/outage-attempts.ts";
import { countOf, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { listNotableLags } from "../facts/notable-lags.ts";
import { describeUnavailableZones, nameClients } from "../facts/place-names.ts";
import { describeOutages, describeReadOutage } from "../outcome/fact-text.ts";
import { lowerFirst } from "../outcome/findings.ts";
import { listUnserved } from "../outcome/unserved-text.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import { nameLagSubject, replicaSubject } from "./cell-impact.ts";
import type { CellImpact, CellRun, MatrixCell, ZoneImpact } from "./matrix-types.ts";

/** An outage, a loss and a wrong result have no short name, because the terminal quantifies them. */
type Finding = readonly [
  kind: MatrixCell["class"],
  text: string | false | undefined,
  shortName?: string,
];

export const staleReplica = "stale replica";

/** Healthy systems lag too, so staleness counts only if it clearly exceeds that without faults. */
const minStalenessRatio = 1.5;

const isStale = (age = 0, usual = 0): boolean =>
  age >= Math.max(slowWait, minStalenessRatio * usual);

export const findMax = (
  clients: readonly ZoneImpact[],
  field: "recovery" | "afterRepair" | "staleness" | "latency",
) => Math.max(0, ...clients.map((each) => each[field] ?? 0));

/** @param usual the impact of the run without faults */
export function summarizeImpact(
  { impact, facts, scorecard = {} }: CellRun,
  usual: CellImpact | undefined,
): Pick<MatrixCell, "class" | "summary" | "effects"> {
  const running = impact?.clients.filter(({ state }) => state !== "clients-down") ?? [];
  if (impact === undefined) return { class: "unknown", summary: "the run did not finish" };
  const { clients, lost, lags, saturated, hadFailover } = impact;
  const inState = (...states: ZoneImpact["state"][]) =>
    clients.filter(({ state }) => states.includes(state));
  const describe = (subset: readonly ZoneImpact[], text: string) =>
    subset.length > 0 && text + nameClients(subset, running);
  const describeTime = (field: "recovery" | "afterRepair", format: (time: string) => string) => {
    const own = inState("no-effect", "recovers", "slow").filter((each) => each[field]);
    return describe(own, format(lengthText(findMax(own, field))));
  };
  // Without facts, the impact still shows when the clients recovered.
  const interruptions = facts
    ? listInterruptions(facts, clients)
    : [
        describeTime("recovery", (time) => `recovers after ${time}`),
        describeTime("afterRepair", (time) => `affected up to ${time} after the repair`),
      ];
  const { lost: loss, consistency } = scorecard;
  const stale = clients.filter((it) =>
    isStale(it.staleness, findMax(usual?.clients ?? [], "staleness")),
  );
  const lagging = Object.entries(lags).filter(
    ([name, lag]) => (!facts || name === replicaSubject) && isStale(lag, usual?.lags[name]),
  );
  const findings: Finding[] = [
    [
      "loses-writes",
      loss?.tone === "bad" ? lowerFirst(loss.text) : lost > 0 && `${countOf(lost, "write")} lost`,
    ],
    [
      "unavailable",
      running.length === 0 && clients.length > 0 && "every client is down until the fault ends",
    ],
    ["unavailable", describeUnavailableZones(running, running, usual?.clients)],
    [
      "unknown",
      clients.length === 0
        ? "no requests"
        : describe(inState("unknown"), "too few served requests to tell"),
      "too few requests to tell",
    ],
    [
      "slow",
      describe(
        inState("slow"),
        `slow until the fault ends (up to ${lengthText(findMax(clients, "latency"))})`,
      ),
      "slow requests",
    ],
    ["slow", saturated !== undefined && `${saturated} is saturated`, "saturated machine"],
    ...interruptions.map((text): Finding => ["recovers", text]),
    ["stale", consistency?.tone === "bad" && loss?.tone !== "bad" && lowerFirst(consistency.text)],
    ...(facts ? listNotableLags(facts) : []).map(
      (lag): Finding => [
        "stale",
        `${nameLagSubject(lag)} lagged by ${lag.pending || lag.isLowerBound ? "at least" : "up to"} ${lengthText(lag.max)}`,
        { index: "GSI lag", region: "Region lag", stream: "stream lag" }[lag.kind],
      ],
    ),
    [
      "stale",
      describe(stale, `stale by ${lengthText(findMax(stale, "staleness"))}`),
      "stale reads",
    ],
    ...lagging.map(
      ([name, lag]) => ["stale", `${name} is stale by ${lengthText(lag)}`, staleReplica] as const,
    ),
  ];
  const found = findings.filter(([, text]) => text);
  if (found.length > 0)
    return {
      class: found[0]![0],
      summary: found.map(([, text]) => text).join("; "),
      effects: [...new Set(found.flatMap(([, , name]) => name ?? []))],
    };
  if (hadFailover) return { class: "recovers", summary: "a failover that delayed no request" };
  return {
    class: "no-effect",
    summary: `no effect${running.length < clients.length ? " on other clients" : ""}`,
  };
}

/** Conflicts and invalid requests are left out, because a working database has them too. */
function listInterruptions(facts: CaseFacts, clients: readonly ZoneImpact[]) {
  const { requests } = facts;
  const describeShare = (cause: "failed" | "throttled") =>
    listUnserved(requests)
      .filter(({ members }) => members[0]!.cause === cause)
      .map(({ share, phrase }) => `${shareText(share)} of requests ${phrase}`)
      .join(", ");
  const attempts = requests?.throttledAttempts ?? 0;
  const throttled =
    describeShare("throttled") || (attempts > 0 && `${countOf(attempts, "attempt")} throttled`);
  // The length of an outage until the repair only repeats that of the fault.
  if (clients.some(({ share }) => share) && !clients.some(({ recovery }) => recovery))
    return [throttled];
  const failed = describeShare("failed");
  const texts = [describeOutages(facts), describeReadOutage(facts), throttled, failed];
  if (texts.some(Boolean)) return texts;
  return [
    requests?.isDelayedByFault && `requests waited up to ${lengthText(requests.longestWait)}`,
  ];
}
