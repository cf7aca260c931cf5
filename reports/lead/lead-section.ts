/** Chooses and renders the picture that opens a report. */

import { type LeadPicture, selectLeadCases } from "../../properties/lead.ts";
import type { RunResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import type { Markup } from "../escape.ts";
import { chooseBestAnimation, renderAnimationSection } from "../film/film-section.ts";
import { renderLagLead } from "./lag-lead.ts";
import type { LeadRenderer } from "./lead-picture.ts";
import { renderMetricsLead } from "./metrics-lead.ts";
import { renderAvailabilityLead } from "./requests/availability-lead.ts";
import { renderPartitionLead } from "./requests/partition-lead.ts";

const renderers: Partial<Record<LeadPicture, LeadRenderer>> = {
  availability: renderAvailabilityLead,
  partition: renderPartitionLead,
  lag: renderLagLead,
  metrics: renderMetricsLead,
  animation: ({ cases }) => {
    const film = chooseBestAnimation(cases.map(({ recording }) => recording));
    return film && renderAnimationSection(film);
  },
};

export interface LeadSection {
  readonly picture: LeadPicture;
  readonly content: Markup;
}

export function renderLeadSection(
  result: RunResult,
  cases: readonly CaseView[],
): LeadSection | undefined {
  const input = { result, cases, shown: selectLeadCases(result).map((index) => cases[index]!) };
  const wanted = result.lead?.picture;
  for (const picture of [...(wanted === undefined ? [] : [wanted]), "animation" as const]) {
    const content = renderers[picture]?.(input);
    if (content !== undefined) return { picture, content };
  }
  return undefined;
}
