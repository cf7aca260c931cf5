/** Reads `workload` and `duration` with the parsers of the workload flags. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { type DrawnWorkload, openLoop } from "../../../sim/client/workload/workload.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/duration-text.ts";
import { region } from "../../../sim/parts/region.ts";
import {
  applyWorkloadOverrides,
  type WorkloadOverrides,
} from "../../engine/overrides/workload-overrides.ts";
import { scenario } from "../../engine/scenario.ts";
import { isObject } from "../parsing.ts";
import { requestKinds } from "../workload/request-kinds.ts";
import { parseWorkloadFlags, toFlagName } from "../workload/workload-flag-parser.ts";
import { type Entry, suggest } from "./entry.ts";
import { limits } from "./limits.ts";
import { workloadSchema } from "./schema.ts";

export interface FileWorkload {
  readonly workload: DrawnWorkload;
  readonly duration: Duration;
  /** The expected number of requests. */
  readonly requests: number;
  readonly reads?: Entry | undefined;
}

const defaultRate = 50;

const defaultWorkload = openLoop({
  arrivals: poisson({ perSecond: defaultRate }),
  writes: 0.5,
  keys: uniformKeys({ keys: 100 }),
});

export function readWorkload(
  file: Entry,
  { workload: entry, duration: durationEntry }: { workload?: Entry; duration?: Entry },
  defaultDuration: Duration,
): FileWorkload {
  const fields = entry?.fields(workloadSchema) ?? {};
  const overrides: WorkloadOverrides = Object.assign({}, ...Object.values(fields).map(readField));
  const { rate = [{ from: defaultRate, to: defaultRate }] } = overrides;
  // Phases that all have a length give the duration.
  const isTimed = rate.every(({ length }) => length !== undefined);
  const length = durationEntry?.duration() ?? (isTimed ? undefined : defaultDuration);
  if (length === 0) durationEntry?.expected("a duration above 0s");
  const base = scenario({
    name: "",
    topology: { zones: [], ...region },
    workload: defaultWorkload,
    duration: defaultDuration,
    cases: [],
  });
  const { workload, duration } = (fields.rate ?? entry ?? file).attempt(() =>
    applyWorkloadOverrides(base, { ...overrides, ...(length !== undefined && { length }) }),
  );
  if (duration > limits.duration) {
    (durationEntry ?? fields.rate ?? file).fail(
      `the workload lasts ${formatDuration(duration)}: expected at most ${formatDuration(limits.duration)}`,
    );
  }
  const untimed = rate.filter((phase) => phase.length === undefined).length;
  const remaining = rate.reduce((left, phase) => left - (phase.length ?? 0), duration as number);
  const requests = rate.reduce(
    (sum, { from, to, length: phase = remaining / untimed }) =>
      sum + ((from + to) / 2) * (phase / 1e6),
    0,
  );
  if (requests > limits.requests) {
    (fields.rate ?? durationEntry ?? file).fail(
      `the workload has about ${Math.round(requests)} requests: expected at most ${limits.requests}; lower the rate or the duration`,
    );
  }
  return { workload: workload as DrawnWorkload, duration, requests, reads: fields.reads };
}

function readField(entry: Entry): WorkloadOverrides {
  const { key } = entry;
  const text = key === "requests" ? readRequestKinds(entry) : entry.text("a single value");
  return entry.attempt(
    () => parseWorkloadFlags({ [key]: text }).load,
    (message) => message.replace(toFlagName(key), key),
  );
}

/** Returns the text that `--requests` takes. */
function readRequestKinds(entry: Entry): string {
  const what = "kinds of request, such as get=7,put=3 or {get: 7, put: 3}";
  const requireKind = (kind: string, at: Entry, part: "key" | "value"): void => {
    if (!requestKinds.includes(kind))
      at.fail(`unknown kind of request "${kind}"${suggest(kind, requestKinds)}`, part);
  };
  if (!isObject(entry.value)) {
    const text = entry.string(what);
    for (const part of text.split(",")) requireKind(part.split("=")[0]!.trim(), entry, "value");
    return text;
  }
  const weights = entry.entries(what).map((weight) => {
    requireKind(weight.key, weight, "key");
    if (typeof weight.value !== "number" || !(weight.value > 0))
      weight.expected("a weight above 0");
    return `${weight.key}=${weight.value}`;
  });
  return weights.join(",");
}
