/** Finds the queries, scans and listings that only ever returned a single page. */

import { asObject } from "../../scenarios/inputs/parsing.ts";
import type { CallRecord } from "./call-record.ts";
import { getTableName, returnsPages, usesPaging } from "./call-traits.ts";
import type { SeedRun } from "./seed-search.ts";
import { escapeControls } from "./value-text.ts";

const maxNames = 3;

export function nameRead(call: CallRecord): string {
  const { IndexName } = asObject(call.input);
  if (call.operation.startsWith("List")) return call.operation;
  const operation = call.operation === "ExecuteStatement" ? "SELECT" : call.operation;
  return `${operation} ${getTableName(call)}${IndexName === undefined ? "" : `/${IndexName}`}`;
}

export class PagingCoverage {
  /** The names of the reads in the first run, by request. */
  private untested: Map<string, string> | undefined;

  add({ calls, appliedFaults }: Pick<SeedRun, "calls" | "appliedFaults">): void {
    const reads = calls.filter((call) => returnsPages(call) && call.response?.status === 200);
    this.untested ??= new Map(reads.map((call) => [toRequestKey(call), nameRead(call)]));
    const shortPages = appliedFaults.filter(({ kind }) => kind === "short-page");
    for (const read of reads) {
      // A read of one complete key has no second page, even with this fault.
      const hadFault = shortPages.some(
        ({ process, call }) => process === read.process && call === read.call,
      );
      if (hadFault || usesPaging(read)) this.untested.delete(toRequestKey(read));
    }
  }

  /** Returns undefined if the paging of every query and scan was tried. */
  describeUntested(isStrict: boolean): string | undefined {
    // More seeds do not help with listings, because the faults of a suite spare table operations.
    const names = [...new Set(this.untested?.values())]
      .filter((name) => !(isStrict && name.startsWith("List")))
      .map(escapeControls);
    if (names.length === 0) return undefined;
    const others = names.length > maxNames ? ` and ${names.length - maxNames} more` : "";
    const advice = isStrict ? "run more seeds" : "strict faults cut pages short";
    return `paging of ${names.slice(0, maxNames).join(", ")}${others} (${advice})`;
  }
}

/** Reads with different expressions come from different code, which may page differently. */
export function toRequestKey(call: CallRecord): string {
  const { KeyConditionExpression, FilterExpression } = asObject(call.input);
  // A suite can give its tables a random suffix in each run.
  const name = nameRead(call).replaceAll(/[\da-f-]{8,}|\d+/gi, "0");
  return JSON.stringify([name, KeyConditionExpression, FilterExpression]);
}
