import { type FaultPeriod, isWrite, type Operation } from "../../../sim/client/history.ts";
import { classifyFailure } from "../../../sim/client/request-classes.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { lengthText } from "../../../sim/parts/text/number-text.ts";
import type { Guarantee } from "../../contracts/guarantee.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
} from "../../contracts/property.ts";

/** docs/generated/checks.md has the definition. */
export const progressDuringFaults = defineHistoryCheck({
  name: "progress-during-faults",
  label: "progress during faults",
  aspect: "availability",
  violation: "a healthy quorum made no progress during a fault",
  statement:
    "While a quorum and a route to it exchange messages promptly in both directions, it serves writes, and its GSIs and streams catch up.",
  source: "the liveness mode of TigerBeetle's VOPR",

  check({ operations, progress }) {
    if (!progress?.periods.length)
      return createUnknownFinding(progress?.reason ?? "the system promises no progress");
    // Cores can overlap, so several periods can cover one write.
    const served = new Set<Operation>();
    const findings = progress.periods.flatMap((each) => [
      ...checkWrites(operations, each, served),
      ...checkFeeds(each),
    ]);
    const problem = findings.find(({ verdict }) => verdict === "broken") ?? findings[0];
    if (problem) return problem;
    const checked = served.size;
    if (checked === 0)
      return createUnknownFinding("no write that the guarantee covers followed the recovery time");
    const reason = `${counted(checked, "write")} served by a healthy quorum during faults`;
    return { verdict: "holds", checked, reason };
  },
});

export const defineProgressGuarantee = (
  declaration: Required<Pick<Guarantee, "scope" | "inspectCore">>,
): Guarantee => ({
  kind: "progress",
  property: progressDuringFaults,
  isRelevant: ({ history }) => Boolean(history.progress?.periods.length),
  ...declaration,
});

function checkWrites(
  operations: readonly Operation[],
  period: FaultPeriod,
  served: Set<Operation>,
): Finding[] {
  const { dueAt, until, failover, recovery } = period;
  /** The first and last of the consecutive failures of each client and partition. */
  const stalls = new Map<string, readonly [Operation, Operation]>();
  const responsive = new Set<string>();
  for (const write of operations) {
    const { invoked, completed = until, process } = write;
    if (invoked < dueAt || invoked >= until || !isWrite(write)) continue;
    const partition = period.findPartition(write);
    const isInFlight = completed >= until && until - invoked < failover;
    if (partition === undefined || isInFlight) continue;
    const name = `${process} ${partition}`;
    const cause = completed < until ? classifyFailure(write)?.cause : "failed";
    if (cause === undefined) served.add(write);
    if (cause === "failed") {
      const first = stalls.get(name)?.[0] ?? write;
      if (invoked - first.invoked >= recovery) return [reportStall(first, write, period)];
      stalls.set(name, [first, write]);
    } else {
      stalls.delete(name);
      responsive.add(name);
    }
  }
  for (const [name, [first, last]] of stalls) {
    if (!responsive.has(name) && last.invoked - first.invoked >= failover)
      return [reportStall(first, last, period)];
  }
  const [open] = stalls.values();
  return open
    ? [createUnknownFinding(`the last write of ${open[0].process} failed; use a longer fault`)]
    : [];
}

const reportStall = (first: Operation, last: Operation, period: FaultPeriod): Finding => ({
  verdict: "broken",
  checked: 2,
  reason: `every write of ${first.process} to the partition of ${first.key} failed from ${lengthText(first.invoked)} to ${lengthText(last.invoked)} (${first.error ?? "no response"}), ${describeQuorum(period)}`,
  at: period.until,
  operations: [first.request, last.request],
});

const checkFeeds = (period: FaultPeriod): Finding[] =>
  period.laggingFeeds.map(({ name, hasAdvanced }) => {
    if (hasAdvanced)
      return createUnknownFinding(`${name} was still catching up; use a longer fault`);
    const reason = `${name} lacked committed writes and had stopped advancing at ${lengthText(period.until)}, ${describeQuorum(period)}`;
    return { verdict: "broken", checked: 1, reason, at: period.until };
  });

const describeQuorum = ({ from }: FaultPeriod): string =>
  `although a quorum had been healthy and connected since ${lengthText(from)}`;
