/** Data about one case that several report panels need, computed once. */

import type { CaseRecording } from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { findMax } from "../statistics/collections.ts";
import { type Summary, summarizeOperations } from "../statistics/summary.ts";
import { listViolations, type Violation } from "../statistics/violations.ts";
import type { Span } from "./chart.ts";
import type { RequestTable } from "./request-table.ts";
import { buildRequestRows } from "./request-table-builder.ts";

export interface CaseView {
  /** The case number, starting at 1. */
  readonly number: number;
  readonly recording: CaseRecording;
  /** The default time axis. It ends with the workload, unless an incident lasts longer. */
  readonly span: Span;
  readonly summary: Summary;
  readonly allRequests: RequestTable;
  /** The rows of `allRequests` that the page contains. */
  readonly requests: RequestTable;
  /** The attempts of the requests that the page describes, by priority. */
  readonly selectedRequests: readonly Operation[][];
  readonly violations: readonly Violation[];
}

export function createCaseView(recording: CaseRecording, number: number, caseCount = 1): CaseView {
  return {
    ...buildRequestRows(recording, caseCount),
    number,
    recording,
    span: chooseSpan(recording),
    summary: summarizeOperations(recording.operations),
    violations: listViolations(recording.result.properties),
  };
}

function chooseSpan({ result, loadEnds }: CaseRecording): Span {
  const ends = (result.facts.incidents ?? []).map(({ until }) => until);
  const until = Math.min(result.virtualTime, findMax([loadEnds, ...ends]) || result.virtualTime);
  return { from: 0, until: Math.max(until, 1) };
}
