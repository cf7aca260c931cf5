/** Follows a guarantee that failed at its estimated deadline, until it holds or the wait ends. */

import { allowForDiskBacklog } from "../../../../properties/checks/exemptions/disk-backlog.ts";
import { boundSlowFlushes } from "../../../../properties/checks/exemptions/disk-exemptions.ts";
import { boundClockSkew } from "../../../../properties/checks/exemptions/reordered-writes.ts";
import { isDueTooLate, type RunConditions } from "../../../../properties/contracts/guarantee.ts";
import type { Finding } from "../../../../properties/contracts/property.ts";
import { minutes } from "../../../../sim/kernel/time.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";

/** More than twice the longest retransmission timeout of TCP, which is 120 s on Linux. */
const confirmationTime = minutes(5);

/** Ends the wait in a message storm. It grows with the run, because a large cluster is never idle. */
const getMessageLimit = (sent: number): number => 3 * sent + 60_000;

/** Limits the wait for a fault that can delay recovery by over 30 minutes. */
const longDelayMessages = 500_000;

export class OverdueGuarantee {
  private readonly dueAt: number;
  /** The result of the last poll. */
  private finding: Finding;
  private failedAt: number;
  private recoveredAt: number | undefined;
  private messageLimit: number | undefined;
  private longDelayLimit: number | undefined;
  /** The wait ended while a fault could still delay the recovery. */
  private isUndecidable = false;

  constructor(dueAt: number, failure: Finding, now: number) {
    this.dueAt = dueAt;
    this.finding = failure;
    this.failedAt = now;
  }

  record(finding: Finding, now: number): void {
    this.finding = finding;
    if (finding.verdict === "broken") [this.failedAt, this.recoveredAt] = [now, undefined];
    else this.recoveredAt ??= now;
  }

  /** @param deadline the present estimate, which moves while the system works off a backlog */
  hasWaitEnded(deadline: number, run: RunConditions): boolean {
    const { now } = run.world;
    const { sent } = run.world.traffic();
    const start = (isDueTooLate(deadline, run) ? this.dueAt : deadline) + boundFaultDelay(run);
    if (now < start) {
      this.messageLimit = undefined;
      if (isDueTooLate(start, run)) this.longDelayLimit ??= sent + longDelayMessages;
      this.isUndecidable = sent >= (this.longDelayLimit ?? Number.POSITIVE_INFINITY);
      return this.isUndecidable;
    }
    this.messageLimit ??= getMessageLimit(sent);
    this.isUndecidable = false;
    return now >= start + confirmationTime || sent >= this.messageLimit;
  }

  /** Adds the length of the wait to the result of the last poll. */
  describe(): Finding {
    const { finding } = this;
    if (finding.verdict === "unknown") return finding;
    if (finding.verdict === "holds") {
      const lateBy = this.recoveredAt! - this.dueAt;
      const reason = `${finding.reason}; it held ${lengthText(lateBy)} later than estimated`;
      return { ...finding, lateBy, reason };
    }
    const wait = lengthText(this.failedAt - this.dueAt);
    const reason = `${finding.reason}; it still failed ${wait} after it was due`;
    if (!this.isUndecidable) return { ...finding, reason };
    return {
      verdict: "unknown",
      checked: finding.checked,
      isIncomplete: true,
      reason: `${reason}, but a clock fault or a slow disk may delay it for longer than a run waits`,
    };
  }
}

/**
 * How long faults can stall any system after they have ended. A timeout waits for a clock that went
 * back, and a slow disk finishes its queue. This only prolongs the wait, and excuses no failure.
 */
function boundFaultDelay(run: RunConditions): number {
  const { faults, loadEnds } = run;
  const flushedAt = allowForDiskBacklog(run, Math.max(loadEnds, boundSlowFlushes(run)));
  const delaying = faults.filter((each) => each.kind !== "clock-jump" || each.by < 0);
  return flushedAt - loadEnds + boundClockSkew(delaying);
}
