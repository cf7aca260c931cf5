/** What a passing test has tried. */

import { counted } from "../../sim/parts/text/counted.ts";
import type { ProgramFault } from "./call-fault.ts";

export interface SeedsSummary {
  readonly seeds: number;
  /** The number of API calls on all seeds, including retries. */
  readonly calls: number;
  /** The number of injected faults of each kind. */
  readonly faults: Readonly<Partial<Record<ProgramFault["kind"], number>>>;
}

export class SeedsTally {
  readonly summary = { seeds: 0, calls: 0, faults: {} as Record<string, number> };

  add(calls: number, faults: readonly ProgramFault[]): void {
    const { summary } = this;
    summary.seeds += 1;
    summary.calls += calls;
    for (const { kind } of faults) summary.faults[kind] = (summary.faults[kind] ?? 0) + 1;
  }
}

export function describeSummary({ seeds, calls, faults }: SeedsSummary): string {
  if (calls === 0) {
    return `warning: the program made no DynamoDB calls on ${counted(seeds, "seed")}, so its use of DynamoDB was not tested`;
  }
  const counts = Object.entries(faults).sort(([, one], [, other]) => other - one);
  const total = counts.reduce((sum, [, count]) => sum + count, 0);
  const kinds = counts.map(([kind, count]) => `${count} ${kind}`).join(", ");
  const injected = total === 0 ? "no faults" : `${counted(total, "fault")} (${kinds})`;
  return `${counted(seeds, "seed")} passed with ${counted(calls, "call")} and ${injected}`;
}
