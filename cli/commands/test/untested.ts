/** Lists what a passing `quorate test` could not test. */

import type { CallRecord } from "../../../aws/calls/call-record.ts";
import { accessesItems } from "../../../aws/calls/call-traits.ts";
import { listTargets } from "../../../aws/calls/draw-suite-faults.ts";
import { PagingCoverage } from "../../../aws/calls/paging-coverage.ts";
import { formatAddress } from "../../../aws/calls/request-counter.ts";
import { TableReliance } from "../../../aws/calls/table-reliance.ts";
import type { ServedCalls } from "../../../aws/http/test-server.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import type { TestPlan } from "./options.ts";

export interface Untested {
  readonly kind:
    | "faults"
    | "requests"
    | "table-operations"
    | "table-states"
    | "regions"
    | "stale-reads"
    | "overlap"
    | "paging"
    | "strict"
    | "process";
  readonly text: string;
}

export class Coverage {
  private faultFreeCalls: readonly CallRecord[] | undefined;
  private readonly hitRequests = new Set<string>();
  private readonly paging = new PagingCoverage();
  readonly reliance = new TableReliance();
  private hasOverlap = false;

  add({
    calls,
    appliedFaults,
    hasOverlap,
  }: Pick<ServedCalls, "calls" | "appliedFaults" | "hasOverlap">): void {
    this.faultFreeCalls ??= calls;
    this.paging.add({ calls, appliedFaults });
    this.reliance.add(calls);
    this.hasOverlap ||= hasOverlap;
    for (const { request } of appliedFaults)
      if (request !== undefined) this.hitRequests.add(formatAddress(request));
  }

  listUntested({ mode, calm }: Pick<TestPlan, "mode" | "calm">): readonly Untested[] {
    const calls = this.faultFreeCalls ?? [];
    const targets = [...listTargets(calls, "random").values()];
    const sparesTables =
      !calls.every(accessesItems) && [...listTargets(calls, "strict").keys()].every(accessesItems);
    const missed = targets.filter((each) => !this.hitRequests.has(formatAddress(each))).length;
    const isStrict = mode === "strict";
    const statesAdvice = `use --faults strict${calm ? " without --calm" : ""}`;
    const texts: Readonly<Record<Untested["kind"], string | false>> = {
      faults: mode === "none" && "faults, because of --faults none",
      requests:
        mode !== "none" &&
        (targets.length === 0
          ? "reads and writes of items: the command made none"
          : missed > 0 &&
            `faults on ${missed} of ${counted(targets.length, "request")} (run more seeds)`),
      "table-operations":
        isStrict && sparesTables && "faults on table operations (run a shorter test)",
      "table-states": (calm || !isStrict) && (this.reliance.describeStates(statesAdvice) ?? false),
      regions: this.reliance.describeRegions(isStrict) ?? false,
      "stale-reads": calm && "stale reads, throttling and unprocessed items, because of --calm",
      overlap: !this.hasOverlap && "races and transaction conflicts: no calls overlapped",
      paging: this.paging.describeUntested(isStrict) ?? false,
      strict: mode === "random" && "very rare behavior (add --faults strict)",
      process: "crashes and pauses of the command's process",
    };
    return Object.entries(texts).flatMap(([kind, text]) =>
      text === false ? [] : [{ kind: kind as Untested["kind"], text }],
    );
  }
}
