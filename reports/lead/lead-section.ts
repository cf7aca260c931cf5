/** Chooses and renders the picture that opens a report. */

import { getCaseLabel, type LeadPicture, selectLeadCases } from "../../properties/lead.ts";
import { listFindingRows } from "../../properties/outcome/finding-rows.ts";
import { findEarlyStop } from "../../properties/outcome/outcome.ts";
import type { RunResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import type { Markup } from "../escape.ts";
import { markup } from "../escape.ts";
import { renderAnimationLead } from "./animation-lead.ts";
import { renderTransactionsLead } from "./conflicts/transactions-lead.ts";
import { renderVersionsLead } from "./conflicts/versions-lead.ts";
import { renderLagLead } from "./lag-lead.ts";
import type { LeadInput, LeadRenderer } from "./lead-picture.ts";
import { renderMetricsLead } from "./metrics-lead.ts";
import { rankPictures } from "./picture-choice.ts";
import { renderAvailabilityLead } from "./requests/availability-lead.ts";
import { renderPartitionLead } from "./requests/partition-lead.ts";
import { renderThrottlingLead } from "./throttling/throttling-lead.ts";

const renderers: Partial<Record<LeadPicture, LeadRenderer>> = {
  availability: renderAvailabilityLead,
  partition: renderPartitionLead,
  lag: renderLagLead,
  transactions: renderTransactionsLead,
  versions: renderVersionsLead,
  metrics: renderMetricsLead,
  animation: renderAnimationLead,
  throttling: renderThrottlingLead,
};

export interface LeadSection {
  readonly picture: LeadPicture;
  readonly content: Markup;
  /** The rows about lag, throttling, sides and repairs, as in the terminal. */
  readonly findings: Markup;
}

export function renderLeadSection(
  result: RunResult,
  cases: readonly CaseView[],
): LeadSection | undefined {
  const selected = selectLeadCases(result).map((index) => cases[index]!);
  const [main] = selected;
  // Every system of a scenario file is a subject, unless one of them failed a check.
  const isFile = main?.recording.result.properties.some(({ expectation }) => expectation);
  const shown = isFile && selected.length > 1 ? [...new Set([...selected, ...cases])] : selected;
  for (const picture of main === undefined ? [] : rankPictures(result, main.recording)) {
    // The metrics picture always has every case, and emphasizes the lead cases.
    const input = { result, cases, leadCases: picture === "metrics" ? selected : shown };
    const content = renderers[picture]?.(input);
    if (content !== undefined) return { picture, content, findings: renderFindingList(input) };
  }
  return undefined;
}

function renderFindingList({ result, cases, leadCases }: LeadInput): Markup {
  return markup`${leadCases.map(({ recording: { result: caseResult } }) => {
    const rows = findEarlyStop(caseResult) ? [] : listFindingRows(caseResult);
    if (rows.length === 0) return undefined;
    const entries = rows.map(
      ([name, text]) => markup`${name !== "" && markup`<dt>${name}</dt>`}<dd>${text}</dd>`,
    );
    return markup`<div class="findings">${cases.length > 1 && markup`<p><b>${getCaseLabel(result, caseResult)}</b></p>`}<dl>${entries}</dl></div>`;
  })}`;
}
