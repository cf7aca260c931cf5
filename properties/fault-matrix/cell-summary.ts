/** Classifies and words the impact of one cell. */

import { slowWait } from "../../sim/client/outage-attempts.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../outcome/number-text.ts";
import type { CellImpact, MatrixCell, ZoneImpact } from "./matrix-types.ts";

/** Healthy systems lag too, so staleness counts only if it clearly exceeds that without faults. */
const isStale = (age = 0, usual = 0): boolean => age >= Math.max(slowWait, 1.5 * usual);

export const findMax = (
  clients: readonly ZoneImpact[],
  field: "recovery" | "afterRepair" | "staleness" | "latency",
) => Math.max(0, ...clients.map((each) => each[field] ?? 0));

/** @param usual the impact of the run without faults */
export function summarizeImpact(
  impact: CellImpact | undefined,
  usual: CellImpact | undefined,
): Pick<MatrixCell, "class" | "summary"> {
  const running = impact?.clients.filter(({ state }) => state !== "clients-down") ?? [];
  if (impact === undefined) return { class: "unknown", summary: "the run did not finish" };
  const { clients, lost, lags, saturated, hadFailover } = impact;
  const inState = (...states: ZoneImpact["state"][]) =>
    clients.filter(({ state }) => states.includes(state));
  const describe = (subset: readonly ZoneImpact[], text: string) =>
    subset.length > 0 && text + nameClients(subset, running);
  const unavailable = inState("unavailable").filter(({ share }) => share === 1);
  const partial = inState("unavailable").filter(({ share }) => share !== 1);
  const percent = Math.ceil(
    partial.reduce((sum, { share }) => sum + 100 * share!, 0) / partial.length,
  );
  const [recovering, interrupted] = [
    clients.filter((it) => it.recovery),
    inState("no-effect", "recovers").filter((it) => it.afterRepair),
  ];
  const stale = clients.filter((it) =>
    isStale(it.staleness, findMax(usual?.clients ?? [], "staleness")),
  );
  const lagging = Object.entries(lags).filter(([name, lag]) => isStale(lag, usual?.lags[name]));
  const findings: (readonly [MatrixCell["class"], string | false])[] = [
    ["loses-writes", lost > 0 && `loses ${countOf(lost, "write")}`],
    [
      "unavailable",
      running.length === 0 && clients.length > 0 && "every client is down until repair",
    ],
    ["unavailable", describe(unavailable, "unavailable until repair")],
    ["unavailable", describe(partial, `${percent} % unavailable until repair`)],
    [
      "unknown",
      clients.length === 0
        ? "no requests"
        : describe(inState("unknown"), "too few requests to tell"),
    ],
    [
      "slow",
      describe(
        inState("slow"),
        `slow until repair (up to ${lengthText(findMax(clients, "latency"))})`,
      ),
    ],
    ["slow", saturated !== undefined && `${saturated} is saturated`],
    [
      "recovers",
      describe(recovering, `recovers after ${lengthText(findMax(recovering, "recovery"))}`),
    ],
    [
      "recovers",
      describe(
        interrupted,
        `affected up to ${lengthText(findMax(interrupted, "afterRepair"))} after the repair`,
      ),
    ],
    ["stale", describe(stale, `stale by ${lengthText(findMax(stale, "staleness"))}`)],
    ...lagging.map(([name, lag]) => ["stale", `${name} is stale by ${lengthText(lag)}`] as const),
  ];
  const found = findings.filter(([, text]) => text);
  if (found.length > 0)
    return { class: found[0]![0], summary: found.map(([, text]) => text).join("; ") };
  if (hadFailover) return { class: "recovers", summary: "a failover that delayed no request" };
  return {
    class: "no-effect",
    summary: `no effect${running.length < clients.length ? " on other clients" : ""}`,
  };
}

/** Returns a suffix such as " for writes in east", which is empty for all requests of all clients. */
function nameClients(subset: readonly ZoneImpact[], all: readonly ZoneImpact[]): string {
  const places = [...groupBy(subset, ({ access }) => access)].map(([access, own]) => {
    const others = all.filter((each) => each.access === access && !own.includes(each));
    const names = own.map(({ zone, region }) =>
      region && others.every((each) => each.region !== region) ? region : zone,
    );
    return { access, text: others.length === 0 ? "" : ` in ${[...new Set(names)].join(", ")}` };
  });
  places.sort((one, other) => other.text.length - one.text.length);
  const isForBoth = places.length === 2 && places[0]!.text === places[1]!.text;
  if (isForBoth) return places[0]!.text;
  const names = places.map(
    ({ access, text }) => `${places.length > 1 && !text ? "all " : ""}${access}s${text}`,
  );
  return ` for ${names.join(" and ")}`;
}
