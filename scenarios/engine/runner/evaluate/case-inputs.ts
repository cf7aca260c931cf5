import type { CaseInputs } from "../../../../properties/results/run-inputs.ts";
import type { KeyChoice } from "../../../../sim/client/workload/keys.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import {
  bytesText,
  countOf,
  lengthText,
  plainText,
  shareText,
} from "../../../../sim/parts/text/number-text.ts";
import type { PreparedCase } from "../prepare/prepare.ts";

export function describeCaseInputs({ assembled }: PreparedCase): CaseInputs {
  const { userSettings: names = [] } = assembled;
  return {
    workloads: assembled.clientGroups.map(({ tenant, region, clients, from, until, workload }) => ({
      Clients: `${clients.length}${tenant === undefined ? "" : ` (${region ?? tenant})`}`,
      Duration: `${lengthText(until - from)}${from > 0 ? `, after ${lengthText(from)}` : ""}`,
      ...describeWorkload(workload),
    })),
    userSettings: assembled.system.settings
      .filter((setting) => names.some((name) => hasName(setting, name)))
      .map(({ name }) => name),
  };
}

export function describeWorkload(workload: Workload): Record<string, string> {
  if (isRecorded(workload))
    return { Requests: `a list of ${countOf(workload.arrivals.log.times.length, "request")}` };
  const { arrivals, mix, keys, reads, valueBytes, readBack } = workload;
  const weights = Object.entries(mix).filter(([, weight]) => weight > 0);
  const total = weights.reduce((sum, [, weight]) => sum + weight, 0);
  const describeRate = (rates: readonly { readonly perSecond: number }[]) => {
    const sorted = rates.map(({ perSecond }) => perSecond).sort((one, other) => one - other);
    return `${[...new Set([sorted[0]!, sorted.at(-1)!])].map((rate) => plainText(rate)).join(" to ")} per second`;
  };
  return {
    Rate:
      arrivals.kind === "open"
        ? describeRate([arrivals, ...(arrivals.rates ?? [])])
        : `${countOf(arrivals.perClient, "request")} at a time per client`,
    Requests: weights.map(([kind, weight]) => `${shareText(weight / total)} ${kind}`).join(", "),
    Keys: describeKeys(keys),
    "Value size": bytesText(valueBytes),
    ...(reads && {
      Reads: typeof reads === "string" ? reads : `${shareText(reads.strong)} strong`,
    }),
    ...(readBack && {
      "Read back": `each write after ${lengthText(readBack.after)}, by ${readBack.remote ? "a remote client" : "its client"}`,
    }),
  };
}

function describeKeys(choice: KeyChoice): string {
  switch (choice.kind) {
    case "prefixed":
      return describeKeys(choice.keys);
    case "sharded":
      return `${describeKeys(choice.keys)} in ${countOf(choice.into, "shard")}`;
    case "hot-spot":
      return `${countOf(choice.of.length, "hot key")} with ${shareText(choice.share)} of the requests`;
    case "auto-increment":
    case "handed-out":
      return `${choice.kind} keys`;
    default:
      return `${countOf(choice.keys, "key")}${choice.kind === "uniform" ? "" : ` (${choice.kind})`}`;
  }
}
