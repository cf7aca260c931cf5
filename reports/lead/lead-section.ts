/** Renders the list of incidents, with the picture and animation of the selected one. */

import { listFindingRows } from "../../properties/outcome/finding-rows.ts";
import { rankIncidents } from "../../properties/outcome/incidents.ts";
import { findEarlyStop } from "../../properties/outcome/outcome.ts";
import type { Animation } from "../../properties/results/animation.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { getCaseLabel, selectLeadCases } from "../../properties/results/lead.ts";
import type { RecordedInputs } from "../../properties/results/run-inputs.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { animationScript, renderAnimation } from "../animation/animation-section.ts";
import { formatReportCommand } from "../layout/inputs-panel.ts";
import { renderFields } from "../layout/result-summary.ts";
import type { Markup } from "../text/escape.ts";
import { markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { renderData } from "../viewer/page-data.ts";
import {
  findOpeningIncident,
  findTraceExample,
  listBrokenLimits,
  renderOtherLimits,
} from "./broken-limits.ts";
import { renderTransactionsLead } from "./conflicts/transactions-lead.ts";
import { renderVersionsLead } from "./conflicts/versions-lead.ts";
import { type IncidentEntry, renderIncidentList } from "./incident-list.ts";
import { renderLagLead } from "./lag-lead.ts";
import type { LeadInput, LeadRenderer } from "./lead-picture.ts";
import {
  listIncidentPictures,
  listOverviewPictures,
  listRequestedPictures,
  type Picture,
} from "./picture-choice.ts";
import {
  renderAvailabilityLead,
  renderLossLead,
  renderPartitionLead,
} from "./requests/request-charts.ts";
import { renderThrottlingLead } from "./throttling/throttling-lead.ts";

export const pictureRenderers: Record<Exclude<Picture, "animation">, LeadRenderer> = {
  availability: renderAvailabilityLead,
  partition: renderPartitionLead,
  lag: renderLagLead,
  transactions: renderTransactionsLead,
  versions: renderVersionsLead,
  loss: renderLossLead,
  throttling: renderThrottlingLead,
};

/** A picture or an animation. */
interface Part {
  readonly picture: Picture;
  readonly content: Markup;
  readonly view: CaseView;
}

export interface LeadSection {
  /** The kind of the first picture. */
  readonly picture: Picture;
  /** The first picture alone. */
  readonly excerpt: Markup;
  readonly content: Markup;
  /** The cases whose timelines `content` shows at first. */
  readonly timelineCases: readonly CaseView[];
  /** The rows about lag, throttling, sides and repairs, as in the terminal. */
  readonly findings: Markup;
  /** The request that best shows the opening incident, or else a broken limit. */
  readonly example: { readonly caseIndex: number; readonly request: number } | undefined;
}

/** These limits bound the size of the page and the time to render it. */
const [maxIncidents, maxAnimations] = [120, 6];

export function renderLeadSection(
  result: RunResult,
  cases: readonly CaseView[],
  inputs: RecordedInputs = {},
): LeadSection | undefined {
  const limits = listBrokenLimits(result, cases);
  const headline = findOpeningIncident(result, cases, limits);
  const indexes = new Set([headline?.caseIndex ?? [], selectLeadCases(result)].flat());
  const selected = [...indexes].map((index) => cases[index]!);
  const [main] = selected;
  if (main === undefined) return undefined;
  const ordered = [...new Set([...selected, ...cases])];
  // Every system of a file or of a comparison is a subject, unless one of them failed a check.
  const isFile = main.recording.result.properties.some(({ expectation }) => expectation);
  const isComparison = new Set(result.cases.map(({ system }) => system)).size === cases.length;
  const showsAll = (isFile || isComparison) && selected.length > 1;
  const input = { result, cases, leadCases: showsAll ? ordered : selected };
  const drawFirst = createPartRenderer(input);
  const { overview, initial: opening } = drawOpening(input, headline?.incident, drawFirst);
  const first = overview ?? opening[0];
  if (first === undefined) return undefined;
  const addCommand = createCommandAppender(inputs, cases.length > 1);
  const initial = addCommand(opening, main, headline?.incident);

  const stages = [initial.filter((part) => !isAnimation(part)), initial.filter(isAnimation)];
  const parts = stages.flat();
  const toNumber = (part: Part) =>
    parts.includes(part) ? parts.indexOf(part) : parts.push(part) - 1;
  const ranked = ordered.map((view) => [
    ...new Set([
      ...limits.flatMap((limit) => (limit.view === view && limit.incident) || []),
      ...rankIncidents(result.cases[view.number - 1]!),
    ]),
  ]);
  if (headline) ranked[0] = [...new Set([headline.incident, ...ranked[0]!])];
  const entries = ordered.flatMap((view, index) =>
    ranked[index]!.slice(0, Math.ceil(maxIncidents / cases.length)).map((incident) => {
      const isSelected = incident === headline?.incident;
      const pictures = listIncidentPictures(incident, view.recording);
      const own = isSelected
        ? initial
        : addCommand(
            drawIncident(pictures, (each) => drawFirst(each, view, incident)),
            view,
            incident,
          );
      return { view, incident, isSelected, parts: own.map(toNumber) };
    }),
  );
  // An incident that broke a limit must not be among the collapsed rows.
  const isProminent = ({ incident, isSelected }: IncidentEntry) =>
    Number(isSelected || limits.some((limit) => limit.incident === incident));
  entries.sort((one, other) => isProminent(other) - isProminent(one));
  const list = renderIncidentList(result, entries, ranked.flat().length - entries.length, limits);
  const stored = parts.map(
    (part, number) =>
      number >= initial.length &&
      renderData(`part-${number}`, renderPart(part).markup, part.view.recording),
  );
  const [above, below] = stages.map(
    (own) => markup`<div class="stage">${own.map(renderPart)}</div>`,
  );
  const incidents = markup`<div id="incidents">${above}${list && markup`<div class="incident-choices">${list}</div>`}${below}${stored}</div>`;
  const content = markup`${renderOtherLimits(result, limits)}<div id="lead">${overview?.content ?? incidents}</div>${overview && incidents}${parts.some(isAnimation) && animationScript}
`;
  return {
    picture: first.picture,
    excerpt: first.content,
    content,
    timelineCases: [first, ...initial].some(isTimeline) ? input.leadCases : [],
    findings: renderFindingList(input),
    example: findTraceExample(headline, limits),
  };
}

const isAnimation = ({ picture }: Part): boolean => picture === "animation";
const renderPart = (part: Part): Markup =>
  markup`<div${isAnimation(part) && markup` class="animation"`}>${part.content}</div>`;
const timelines: readonly Picture[] = ["availability", "partition", "loss"];
const isTimeline = ({ picture }: Part): boolean => timelines.includes(picture);

/** In place of a missing animation, shows the command that creates it. */
const createCommandAppender =
  (inputs: RecordedInputs, hasCases: boolean) =>
  (parts: readonly Part[], view: CaseView, incident?: Incident): readonly Part[] => {
    if (!inputs.runFile || !incident?.examples.length || parts.some(isAnimation)) return parts;
    if (incident.kind === "throttling") return parts;
    const flag = hasCases && ` --case '${view.recording.result.name.replaceAll("'", "'\\''")}'`;
    const content = markup`<p class="note">To animate this incident, run <code>${formatReportCommand("film", inputs)}${flag} --incident ${incident.id}</code>.</p>`;
    return [...parts, { picture: "animation", content, view }];
  };

/** Returns a picture, the timeline and the animation, in the order of `pictures`. */
function drawIncident(
  pictures: readonly Picture[],
  draw: (pictures: readonly Picture[]) => Part | undefined,
): Part[] {
  const stills = pictures.filter((picture) => picture !== "animation");
  const timeline = draw(pictures.filter((picture) => timelines.includes(picture)));
  return [...new Set([draw(pictures), draw(stills), timeline, draw(["animation"])])].filter(
    (part) => part !== undefined,
  );
}

/** The scenario's own picture is an overview above the list, unless it shows the headline's incident. */
function drawOpening(
  { result, leadCases }: LeadInput,
  incident: Incident | undefined,
  drawFirst: ReturnType<typeof createPartRenderer>,
): { readonly overview?: Part | undefined; readonly initial: readonly Part[] } {
  const main = leadCases[0]!;
  const draw = (pictures: readonly Picture[]) => drawFirst(pictures, main, incident, true);
  const requested = listRequestedPictures(result, main.recording, incident);
  if (incident === undefined) {
    const part = draw([...requested, ...listOverviewPictures(result, main.recording)]);
    const timeline = part && !isTimeline(part) && draw(["partition", "availability"]);
    const initial = timeline ? [timeline] : [];
    return part && isAnimation(part)
      ? { initial: [part, ...initial] }
      : { overview: part, initial };
  }
  const pictures = listIncidentPictures(incident, main.recording);
  return requested.every((each) => [...pictures, "animation", "partition"].includes(each))
    ? { initial: drawIncident([...requested, ...pictures], draw) }
    : { overview: draw(requested), initial: drawIncident(pictures, draw) };
}

/** Returns a function that draws the first picture that has data. Each part is drawn only once. */
function createPartRenderer(input: LeadInput) {
  const { result, cases } = input;
  const stills = new Map<string, Part | undefined>();
  const animations = new Map<Animation, Part>();

  function drawAnimation(
    view: CaseView,
    isOpening: boolean,
    incident?: Incident,
  ): Part | undefined {
    const { film, films, operations, result: caseResult } = view.recording;
    // An animation draws no limit, so it does not explain throttling.
    if (incident?.kind === "throttling" && result.lead?.picture !== "animation") return undefined;
    // The case's main animation may belong to another incident.
    const isRequested =
      isOpening && result.lead?.picture === "animation" && Object.keys(films ?? {}).length === 0;
    const animation = incident ? (films?.[incident.id] ?? (isRequested ? film : undefined)) : film;
    if (animation && !animations.has(animation) && animations.size < maxAnimations) {
      const name = cases.length > 1 && { caseName: getCaseLabel(result, caseResult) };
      const content = renderAnimation({ animation, operations, ...name }, { id: "film" });
      animations.set(animation, { picture: "animation", content, view });
    }
    return animation && animations.get(animation);
  }

  function draw(picture: Picture, view: CaseView, isStatic: boolean, incident?: Incident) {
    if (picture === "animation") return drawAnimation(view, isStatic, incident);
    const { resource, access, lag } = (!timelines.includes(picture) && incident?.scope) || {};
    const key = JSON.stringify([
      picture,
      view.number,
      resource,
      resource && access,
      lag?.kind,
      lag?.name,
    ]);
    if (!stills.has(key)) {
      const leadCases = isStatic ? input.leadCases : [view];
      const content = pictureRenderers[picture]({ ...input, leadCases, incident, isStatic });
      stills.set(key, content && { picture, content, view });
    }
    return stills.get(key);
  }

  return (pictures: readonly Picture[], view: CaseView, incident?: Incident, isStatic = false) =>
    pictures.reduce<Part | undefined>(
      (part, picture) => part ?? draw(picture, view, isStatic, incident),
      undefined,
    );
}

function renderFindingList({ result, cases }: LeadInput): Markup {
  return markup`${cases.map(({ recording: { result: caseResult } }) => {
    const rows = findEarlyStop(caseResult) ? [] : listFindingRows(caseResult);
    if (rows.length === 0) return undefined;
    return markup`<div class="findings">${cases.length > 1 && markup`<p><b>${getCaseLabel(result, caseResult)}</b></p>`}${renderFields(rows)}</div>`;
  })}`;
}
