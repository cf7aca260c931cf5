/** Data about one case that several report panels need, computed once. */

import { getCaseFacts } from "../properties/facts/stored-facts.ts";
import type { CaseRecording } from "../properties/result.ts";
import type { Operation } from "../sim/client/history.ts";
import type { RequestClass } from "../sim/client/request-classes.ts";
import { type CallerRequest, groupAttemptsByRequest } from "../sim/client/request-latency.ts";
import { type Bin, chooseBinWidth, getEndTime, groupIntoBins, type Span } from "./bins.ts";
import { findMax } from "./collections.ts";
import { listBallots } from "./drawing/status-strip.ts";
import { chooseHighlight, type Highlight, listViolations, type Violation } from "./highlight.ts";
import { buildRequestRows } from "./inspector/request-rows.ts";

import {
  filterWorkloadOperations,
  groupByClass,
  type Summary,
  summarizeOperations,
} from "./summary.ts";
import type { RequestTable } from "./viewer/request-table.ts";

/** A view of either the whole case or a close-up. Time-series charts are drawn once per view. */
export interface TimeView {
  /** Also the CSS class of the view's figures, which the style sheet uses to show or hide them. */
  readonly name: "whole" | "close";
  readonly span: Span;
  readonly binWidth: number;
  /** The attempts of all request classes, binned by start time. */
  readonly attemptBins: readonly Bin[];
  readonly byClass: readonly {
    readonly name: RequestClass;
    /** A request includes its retries. */
    readonly requests: readonly CallerRequest[];
    /** Requests binned by the start of their first attempt. */
    readonly requestBins: readonly Bin[];
    /** Attempts binned by the time at which the client got a response or gave up. */
    readonly completionBins: readonly Bin[];
  }[];
}

export interface CaseView {
  /** The case number, starting at 1. */
  readonly number: number;
  readonly recording: CaseRecording;
  /** The names of the headline metrics, which are shown first. */
  readonly metricNames: readonly string[];
  /** The default time axis. It ends with the workload, unless an incident lasts longer. */
  readonly span: Span;
  readonly summary: Summary;
  readonly allRequests: RequestTable;
  /** The rows of `allRequests` that the page contains. */
  readonly requests: RequestTable;
  /** The attempts of the requests that the page describes, by priority. */
  readonly selectedRequests: readonly Operation[][];
  readonly violations: readonly Violation[];
  readonly ballots: readonly number[];
  /** The interval shown as a close-up, if any. */
  readonly highlight: Highlight | undefined;

  readonly views: readonly TimeView[];
  /** The fraction of sampled detail that is drawn: 1, or less when many cases share a page. */
  readonly detail: number;
}

/** Up to this many cases are drawn in full detail. Additional cases share the same size budget. */
const fullDetailCases = 2;
/** Below this level of detail, close-ups are omitted. The reader can still zoom in. */
const minDetailForCloseUps = 0.45;

export function createCaseView(
  recording: CaseRecording,
  number: number,
  metricNames: readonly string[] = [],
  caseCount = 1,
): CaseView {
  const detail = Math.min(1, fullDetailCases / caseCount);
  const { result, operations, postures: statuses } = recording;
  const workload = filterWorkloadOperations(operations);
  const summary = summarizeOperations(operations, getCaseFacts(result).outage);
  const highlight = chooseHighlight(recording, summary.outage);
  const classes = groupByClass(workload).map(([className, attempts]) => ({
    className,
    attempts,
    requests: groupAttemptsByRequest(attempts),
  }));
  const whole = createTimeView(
    "whole",
    { from: 0, until: Math.max(result.virtualTime, 1) },
    workload,
    classes,
  );
  return {
    ...buildRequestRows(recording, caseCount),
    number,
    recording,
    metricNames,
    span: chooseSpan(recording),
    summary,
    violations: listViolations(result.properties),
    ballots: listBallots(statuses),
    highlight,

    views:
      highlight === undefined || detail < minDetailForCloseUps
        ? [whole]
        : [whole, createTimeView("close", highlight, workload, classes)],
    detail,
  };
}

function chooseSpan({ result, loadEnds }: CaseRecording): Span {
  const ends = (getCaseFacts(result).incidents ?? []).map(({ until }) => until);
  const until = Math.min(result.virtualTime, findMax([loadEnds, ...ends]) || result.virtualTime);
  return { from: 0, until: Math.max(until, 1) };
}

const binCountLimits = { min: 20, max: 150 };
/** Lines through nearly empty bins show only noise. */
const attemptsPerBin = 30;

interface ClassRequests {
  readonly className: RequestClass;
  readonly attempts: readonly Operation[];
  readonly requests: readonly CallerRequest[];
}

function createTimeView(
  name: TimeView["name"],
  span: Span,
  workload: readonly Operation[],
  classes: readonly ClassRequests[],
): TimeView {
  const attemptCount = workload.filter(
    ({ invoked }) => invoked >= span.from && invoked < span.until,
  ).length;
  const binCount = Math.floor(attemptCount / attemptsPerBin);
  const width = chooseBinWidth(
    span,
    Math.min(binCountLimits.max, Math.max(binCountLimits.min, binCount)),
  );
  return {
    name,
    span,
    binWidth: width,
    attemptBins: groupIntoBins(workload, span, width),
    byClass: classes.map(({ className, attempts, requests }) => ({
      name: className,
      requests,
      requestBins: groupIntoBins(requests, span, width),
      completionBins: groupIntoBins(attempts, span, width, getEndTime),
    })),
  };
}
