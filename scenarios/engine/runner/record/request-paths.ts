/** Stores the paths of the requests that a report describes. */

import {
  getSettingValues,
  getSystemChecks,
} from "../../../../properties/contracts/system-checks.ts";
import { selectRequests } from "../../../../properties/outcome/request-selection.ts";
import type { Hop, RequestPaths } from "../../../../properties/results/request-paths.ts";
import type { CaseRecording } from "../../../../properties/results/run-result.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { listBandIndexes } from "../evaluate/fault-bands.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { MessageTags } from "./message-tags.ts";
import { PathTracer, type TracedStep } from "./path-tracer.ts";

/** The number of attempts of a case that get a path, and of those among them without a problem. */
const maxTraced = { all: 6_000, ordinary: 1_000 };
const commonKinds = ["message", "disk", "mark"];
const maxMessages = { closeUp: 300, membership: 1_000 };

export function extractRequestPaths(
  recording: CaseRecording,
  assembled: Assembled,
  { trace, world, now }: Simulation,
  tags: MessageTags,
): RequestPaths {
  const { system, faults } = assembled;
  const { roles, labels } = trace!;
  const attempts = selectRequests(recording, maxTraced.all, maxTraced.ordinary).flat();
  const tracer = new PathTracer({ trace: trace!, system, tags }, attempts);
  const closeUps = recording.windows.map(({ from, until }) => ({
    from,
    until,
    left: maxMessages.closeUp,
  }));
  let membershipLeft = maxMessages.membership;
  tracer.isListed = (at, label) => {
    for (const closeUp of closeUps)
      if (at >= closeUp.from && at <= closeUp.until && closeUp.left-- > 0) return true;
    return tracer.groups[label] === "membership" && membershipLeft-- > 0;
  };
  tracer.read(0, now);

  const bands = listBandIndexes(assembled);
  const hops: Hop[] = [];
  const hopIndexes = new Map<string | number, number>();
  function findHop({ kind, from, to, label, back, fault }: TracedStep): number {
    // Numeric keys are much faster, and cover most steps.
    const key =
      typeof label === "number" && kind !== "dropped" && fault < 0 && back < 64
        ? (((label * roles.length + from) * roles.length + to) * 64 + back) * 3 +
          commonKinds.indexOf(kind)
        : `${kind} ${from} ${to} ${label} ${back} ${fault}`;
    const known = hopIndexes.get(key);
    if (known !== undefined) return known;
    hopIndexes.set(key, hops.length);
    const group = from !== to && tracer.groups[label as number];
    const band = bands[faults.indexOf(tags.faults[fault]!)] ?? -1;
    const text = typeof label === "string" ? label : (labels[label] ?? "");
    const hop = { kind, from: roles[from] ?? "", to: roles[to] ?? "", back, label: text };
    return hops.push({ ...hop, ...(group && { group }), ...(band >= 0 && { fault: band }) }) - 1;
  }

  const [{ getQuorum }, settings] = [getSystemChecks(system), getSettingValues(system)];
  const paths = attempts.map((attempt, rank) => {
    const quorum = attempt.outcome !== "ok" && getQuorum?.(attempt, settings, world);
    const { steps } = tracer.paths[rank]!;
    const lengths = steps.map(({ start, end }) => end - start);
    return [attempt.request, { hops: steps.map(findHop), lengths, ...(quorum && { quorum }) }];
  });
  const messages = tracer.listed.map((step) => {
    const message = [findHop(step), step.end, step.end - step.start] as const;
    return step.event === undefined ? message : ([...message, step.event] as const);
  });
  return { hops, attempts: Object.fromEntries(paths), retriesDenied: tags.retriesDenied, messages };
}
