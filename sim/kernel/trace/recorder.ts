import type { Scratch } from "../scratch.ts";
import { Fingerprint } from "./fingerprint.ts";
import { Labels } from "./labels.ts";
import { Trace } from "./trace.ts";

/** Records every event in the fingerprint, and also in the trace if one is kept. */
export class Recorder {
  readonly labels = new Labels();
  /** Role addresses, by the index used in trace records. `RoleRegistry` assigns the indexes. */
  readonly roles: string[] = [];
  readonly fingerprint = new Fingerprint();
  readonly trace: Trace | undefined;
  /** The number of times each coverage mark was reached, by label ID. */
  private readonly markCounts: number[] = [];

  constructor(keepTrace: boolean, scratch?: Scratch) {
    this.trace = keepTrace ? new Trace(this.roles, this.labels.names, scratch) : undefined;
  }

  /** `kind` is a value of `traceCodes`. `role` and `peer` are role indexes. */
  record(
    time: number,
    kind: number,
    role: number,
    peer: number,
    label: number,
    cause: number,
  ): void {
    const { fingerprint, trace } = this;
    fingerprint.add(time);
    fingerprint.add(((time / 0x1_0000_0000) << 8) | kind);
    fingerprint.add((role << 16) | peer);
    fingerprint.add(label);
    fingerprint.add(cause);
    if (trace !== undefined) trace.append(time, kind, role, peer, label, cause);
  }

  countMark(label: number): void {
    while (this.markCounts.length <= label) this.markCounts.push(0);
    this.markCounts[label]!++;
  }

  marks(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const [label, count] of this.markCounts.entries()) {
      if (count > 0) counts.set(this.labels.names[label]!, count);
    }
    return counts;
  }
}
