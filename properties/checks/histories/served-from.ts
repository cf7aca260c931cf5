import { isServed } from "../../../sim/client/request-classes.ts";
import { type Duration, toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type HistoryCheck,
} from "../../contracts/property.ts";

/** Checks that at least `share` of the workload's attempts made at or after `from` are served. */
export const servedFrom = (options: {
  readonly from: Duration;
  readonly share: number;
}): HistoryCheck =>
  defineHistoryCheck({
    isNumeric: true,
    name: `served from ${toSeconds(options.from)} s`,
    label: `attempts are served from ${toSeconds(options.from)} s on`,
    aspect: "availability",
    violation: "some attempts failed",
    statement: `From ${toSeconds(options.from)} s on, at least ${formatPercent(options.share)} of attempts are served.`,
    source: "ATC '22, §6.3 (availability: requests that succeed over requests processed)",

    check({ operations }) {
      const { from, share } = options;
      const attempts = operations.filter(
        ({ phase, invoked }) => phase === "load" && invoked >= from,
      );
      const checked = attempts.length;
      if (checked === 0)
        return createUnknownFinding(`the workload sent no requests after ${toSeconds(from)} s`);
      const unserved = attempts.filter((attempt) => !isServed(attempt));
      const served = checked - unserved.length;
      const reason = `served ${formatPercent(served / checked)} of ${counted(checked, "attempt")}`;
      if (served >= checked * share) return { verdict: "holds", checked, reason };
      const { request, invoked } = unserved[0]!;
      return { verdict: "broken", checked, reason, at: invoked, operations: [request] };
    },
  });

const formatPercent = (share: number): string => `${Number((share * 100).toFixed(2))} %`;
