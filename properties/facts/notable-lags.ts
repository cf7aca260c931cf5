/** Selects the lags that are long enough to report. */

import type { CaseFacts } from "../results/case-facts.ts";
import type { LagFacts } from "../results/table-facts.ts";

/** In µs. A shorter lag is never a finding. */
const minNotableLag = 1_000_000;

/** In µs. A longer lag is a finding even without a fault. */
const alwaysNotableLag = 10_000_000;

/** A batching window makes every lag long, which is no finding during an unrelated fault. */
const minSlowdown = 5;

/** Returns the lag from which a destination counts as behind. */
export const getNotableLag = ({ p10, max }: LagFacts): number =>
  max < minSlowdown * p10 ? minNotableLag : Math.max(minNotableLag, minSlowdown * p10);

export const listIndexLimits = ({ kind, name = "" }: LagFacts, { throttling = [] }: CaseFacts) =>
  throttling.filter(
    ({ resource, access, limit }) =>
      kind === "index" &&
      resource.kind === "gsi" &&
      access === "write" &&
      limit !== "backlog" &&
      name === [resource.name, resource.region ?? []].flat().join(" in "),
  );

/** Lists the lags that a fault, throttling or a backlog made long, the longest first. */
export const listNotableLags = (facts: CaseFacts): readonly LagFacts[] =>
  (facts.lags ?? [])
    .filter((lag) => {
      const { max, p10, fault, pending } = lag;
      if (max < minNotableLag) return false;
      if (pending !== undefined || listIndexLimits(lag, facts).length > 0) return true;
      // A fault that covers most of the run raises even the p10.
      const usual = fault === undefined ? p10 : Math.min(p10, minNotableLag);
      return max >= minSlowdown * usual && (fault !== undefined || max >= alwaysNotableLag);
    })
    .sort((one, other) => other.max - one.max);
