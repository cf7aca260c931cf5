import type { Animation, AnimationStep } from "../../properties/results/animation.ts";
import { getCaseLabel, type Lead } from "../../properties/results/lead.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { instantText } from "../../sim/parts/text/number-text.ts";
import { playerScript } from "../layout/page-scripts.generated.ts";
import { animationPlayerStyle } from "../style/sheets.generated.ts";
import { type Markup, type MarkupPart, markup, trusted } from "../text/escape.ts";
import { layOutForPaper, stageWidth } from "./animation-layout.ts";
import { drawOperationOrder } from "./animation-operations.ts";
import {
  drawAnimationStage,
  drawAnimationStill,
  drawNodeTargets,
  drawPhoneStage,
  listLegendLines,
} from "./animation-stage.ts";
import { findKeyStep } from "./animation-times.ts";

export interface AnimationInput {
  readonly animation: Animation;
  /** All operations of the run. Those that show a violation are drawn below the animation. */
  readonly operations: readonly Operation[];
  /** Missing if the run has only one case. */
  readonly caseName?: string;
}

/** Animation subjects, from most to least informative. */
const subjectsByPriority: readonly Animation["about"][] = [
  "violation",
  "expected violation",
  "fail-over",
  "old value",
  "refusal",
  "requests",
];

/** Chooses the most informative animation of a run's cases, or undefined if none has one. */
export function chooseBestAnimation(
  cases: readonly CaseRecording[],
  lead?: Lead,
  candidates = cases,
): AnimationInput | undefined {
  const run = { ...(lead && { lead }), cases: cases.map(({ result }) => result) };
  const animations = candidates.flatMap(({ film: animation, operations, result }) => {
    if (animation === undefined) return [];
    return {
      animation,
      operations,
      ...(cases.length > 1 && { caseName: getCaseLabel(run, result) }),
    };
  });
  const rank = ({ animation }: AnimationInput): number =>
    subjectsByPriority.indexOf(animation.about);
  return [...animations].sort((one, other) => rank(one) - rank(other))[0];
}

/** Starts every animation on the page, including those that are inserted later. */
export const animationScript: Markup = markup`<script>${trusted(playerScript.text)}</script>`;

/**
 * Renders a page's own animation, with its script. It is a player if scripts are enabled, and
 * otherwise a strip with one still image per step. A link such as #film=3 jumps to a step in both
 * forms.
 */
export const renderAnimationSection = (input: AnimationInput): Markup =>
  markup`${renderAnimation(input, { id: "film" })}${animationScript}
`;

export interface AnimationOptions {
  /** A CSS identifier that is unique on the page. Only the ID "film" uses the URL. */
  readonly id: string;
  /** Replaces the animation's own title. */
  readonly title?: string;
  /** Content between the player and the collapsed list of requests. */
  readonly below?: MarkupPart;
}

/** Renders one of any number of animations on a page. The page must contain `animationScript`. */
export function renderAnimation(
  { animation, operations, caseName }: AnimationInput,
  { id, title = animation.title, below }: AnimationOptions,
): Markup {
  const requestIds = new Set(animation.steps.flatMap(({ requests }) => requests));
  const violating = new Set(animation.steps.flatMap((step) => (step.isWrong ? step.requests : [])));
  const visibleOperations = operations.filter(({ request }) => requestIds.has(request));
  const drawing = drawAnimationStage(animation, id === "film" ? "f" : `${id}-`);
  const { body, times, layout, sheet } = drawing;
  const phoneStage = drawPhoneStage(drawing);
  const listEvents = ({ events = [] }: AnimationStep, index: number) =>
    events.map(
      ({ at, text }) =>
        markup`<span data-at="${(times.steps[index]!.toPlaybackTime(at) + 0.02).toFixed(2)}">${text} </span>`,
    );
  // `browser/player.ts` reads the events and these two lists.
  const stepTimes = times.steps.map(({ from, frame }) => `${from.toFixed(2)} ${frame.toFixed(2)}`);
  const clock = times.steps.flatMap(({ from, frame, instants }, step) => {
    // A timeout happens long after the last message of its step.
    const { at = 0, until } = animation.steps[step]!;
    return [...instants, ...(at > until ? [[at, frame - 0.02] as const] : [])].map(
      ([time, playbackTime], index) => `${(index === 0 ? from : playbackTime).toFixed(2)}:${time}`,
    );
  });
  const stillLayout = layOutForPaper(animation);
  const steps = animation.steps.map(
    (step, index) =>
      markup`<li id="${id}=${String(index + 1)}"${step.isWrong && markup` class="is-wrong"`}><h3><a href="#${id}=${String(index + 1)}"><span>${String(index + 1)}. ${step.name}</span> <time>${instantText(step.at ?? step.from)}</time></a></h3>${drawAnimationStill(animation, index, stillLayout)}<p>${step.text}</p><div class="film-events">${listEvents(step, index)}</div></li>
`,
  );
  // A violation is often a matter of which request ended before another began.
  const operationOrder = violating.size > 0 && drawOperationOrder(visibleOperations, violating);
  return markup`<section class="film" id="${id}" data-clock="${clock.join(" ")}" data-steps="${stepTimes.join(" ")}" data-key="${String(findKeyStep(animation))}" data-length="${times.length.toFixed(2)}">
<h2>${title}${caseName !== undefined && markup` <span class="soft">· ${caseName}</span>`}</h2>
<style>${trusted(animationPlayerStyle)}${sheet.style()}</style>
<div class="film-player"><div class="film-stage" role="img" aria-label="${title}" tabindex="0"><svg class="film-wide"${layout.width > stageWidth && markup` style="min-width:${layout.width}px"`} viewBox="0 0 ${layout.width} ${layout.height}">${body}${drawNodeTargets(layout)}</svg>${phoneStage}</div></div>
<p class="film-key"><span>${listLegendLines(animation)}</span><span class="film-clock"></span></p>
<div class="film-player film-captions" aria-live="polite"><p class="film-caption"></p><p class="film-event"></p></div>
<div class="film-player"><div class="film-controls"><button type="button" class="film-play" title="Space">▶ Play</button><button type="button" class="film-back" title="Left arrow">◀ Step</button><button type="button" class="film-on" title="Right arrow">Step ▶</button><input class="film-seek" type="range" min="0" max="${times.length.toFixed(2)}" step="0.01" value="0" aria-label="Position in the animation"><label>speed <select class="film-speed"><option value="0.5">½×</option><option value="1" selected>1×</option><option value="2">2×</option><option value="4">4×</option></select></label></div></div>
<ol class="film-strip">${steps}</ol>
${below}${operationOrder && markup`<details class="film-requests"><summary>These requests in order</summary>${operationOrder}</details>`}
<i class="film-end"></i></section>`;
}
