/** Limits the size of a file's workload: for a plan when it is read, and for a run when it starts. */

import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { maxDuration } from "../inputs/workload/option-values.ts";
import type { FileSetup } from "./file-setup.ts";
import { limits } from "./limits.ts";
import { workloadSchema } from "./schema/workload-schema.ts";

/** Returns the error for a command that simulates the file, if its workload is too large. */
export function findSizeError(setup: FileSetup, name: string, canPlan: () => boolean) {
  const { fields, load, loads, faults } = setup;
  const rate = loads.find((each) => each.fields.rate)?.fields.rate;
  const length = fields.duration ?? fields.workload?.fields(workloadSchema).length;
  const requests = loads.reduce((sum, each) => sum + each.requests, 0);
  const isLong = load.duration > limits.duration;
  if (!isLong && requests <= limits.requests) return undefined;
  const entry =
    (isLong ? (length ?? rate) : (rate ?? length)) ??
    fields.faults ??
    fields.tenants ??
    fields.phases!;
  const lasts = `the workload lasts ${formatDuration(load.duration)}`;
  if (load.duration > maxDuration) entry.fail(`${lasts}: expected at most 31 days`);
  // An option can exceed the limits of a file.
  if (length?.isOverride || loads.some((each) => each.fields.rate?.isOverride)) return undefined;
  const size = isLong
    ? `${lasts}, and a run can last ${formatDuration(limits.duration)}`
    : `the workload has about ${countText(Math.round(requests))} requests, and a run can have ${countText(limits.requests)}`;
  // A plan ignores faults.
  const advice =
    faults.length === 0 && !fields.randomFaults && canPlan()
      ? `plan it with npx quorate plan ${shellQuote(name)}`
      : [isLong && "shorten it", requests > limits.requests && suggestScale(setup, requests)]
          .filter(Boolean)
          .join(", and ");
  return { position: entry.describe(""), reason: `${size}: ${advice}` };
}

/** A run of this many requests takes about ten seconds. */
const suggestedRequests = 100_000;

/** With the same number of keys, a lower rate would show too few conflicts and stale reads. */
function suggestScale({ loads }: FileSetup, requests: number): string {
  let divisor = 1;
  while (requests > divisor * suggestedRequests) divisor *= 10;
  const { workload } = loads.reduce((max, each) => (each.requests > max.requests ? each : max));
  const { keys, arrivals, batch = 1 } = workload;
  const rate = "perSecond" in arrivals ? (arrivals.perSecond * batch) / divisor : 0;
  const count = "keys" in keys && typeof keys.keys === "number" ? keys.keys : undefined;
  return `divide the rates, the number of keys and any capacity by ${countText(divisor)}, to ${Number(rate.toPrecision(3))} requests per second${count ? ` on ${countOf(Math.ceil(count / divisor), "key")}` : ""}`;
}
