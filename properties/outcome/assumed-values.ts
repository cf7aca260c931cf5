/** The notes on unpublished defaults that decide a result. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countText } from "../../sim/parts/text/number-text.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import { describeAssumedSettings } from "./lag-text.ts";

type Assumptions = Pick<CaseFacts, "assumedValues">;

export function describeAssumedValues({ assumedValues = {} }: Assumptions): readonly string[] {
  const { failover, backPressure, regionRoundTrips } = assumedValues;
  const roundTrips = regionRoundTrips?.map((each) => `${countText(each / 1_000)}\u00a0ms`);
  return [
    failover && `the failover time is ${describeAssumedSettings(failover)}`,
    backPressure && `the start of back pressure is ${describeAssumedSettings(backPressure)}`,
    roundTrips &&
      `the round trip between Regions is an assumed ${roundTrips.join(" or ")} (topology.roundTrip in a scenario file)`,
  ].filter((text) => text !== undefined);
}

/** Combines the assumptions of several runs. The result does not depend on their order. */
export function mergeAssumedValues(runs: readonly (Assumptions | undefined)[]): Assumptions {
  const entries = (["failover", "backPressure", "regionRoundTrips"] as const).flatMap((key) => {
    const values = runs.flatMap<string | number>((each) => each?.assumedValues?.[key] ?? []);
    const sorted = [...new Set(values)].sort((one, other) => (one < other ? -1 : 1));
    return sorted.length > 0 ? [[key, sorted]] : [];
  });
  return entries.length > 0 ? { assumedValues: Object.fromEntries(entries) } : {};
}

/** Runs with the same label are one case. A note names its cases, unless it applies to all. */
export function listAssumptionNotes(
  runs: readonly (Assumptions & { readonly label: string })[],
): readonly string[] {
  const cases = groupBy(runs, ({ label }) => label);
  const notes = [...cases].flatMap(([label, own]) =>
    describeAssumedValues(mergeAssumedValues(own)).map((text) => ({ label, text })),
  );
  return [...groupBy(notes, ({ text }) => text)].map(([text, own]) =>
    own.length === cases.size ? text : `${own.map(({ label }) => label).join("; ")}: ${text}`,
  );
}
