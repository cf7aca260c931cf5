import { instantText } from "../../properties/number-text.ts";
import type { CaseRecording, Film } from "../../properties/result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { type Markup, markup, trusted } from "../escape.ts";
import { playerScript } from "../page-scripts.generated.ts";
import { filmOperations } from "./film-operations.ts";
import { filmStage } from "./film-stage.ts";
import { filmStill } from "./film-still.ts";
import { filmPageStyle, filmPictureStyle } from "./film-style.ts";
import { filmTimes } from "./film-times.ts";

export interface ToFilm {
  readonly film: Film;
  /** Of the whole run; those that the film is about are drawn below it. */
  readonly operations: readonly Operation[];
  /** Absent: the run has one case. */
  readonly caseName?: string;
}

/** What makes the better film, first. */
const telling: readonly Film["about"][] = [
  "violation",
  "expected violation",
  "fail-over",
  "old value",
  "refusal",
  "requests",
];

/** Of a run's cases, the one whose film tells most. Undefined: none has any. */
export function mostTelling(cases: readonly CaseRecording[]): ToFilm | undefined {
  const films = cases.flatMap(({ film, operations, result }) =>
    film === undefined
      ? []
      : [{ film, operations, ...(cases.length > 1 && { caseName: result.name }) }],
  );
  const rank = ({ film }: ToFilm): number => telling.indexOf(film.about);
  return [...films].sort((one, other) => rank(one) - rank(other))[0];
}

/**
 * The film of a run: with the page's script a player, without it a strip of pictures, one for each step.
 * A link such as #film=3 leads to a step either way.
 */
export function filmSection({ film, operations, caseName }: ToFilm): Markup {
  const asked = new Set(film.steps.flatMap(({ requests }) => requests));
  const wrong = new Set(film.steps.flatMap((step) => (step.isWrong ? step.requests : [])));
  const drawn = operations.filter(({ request }) => asked.has(request));
  const times = filmTimes(film);
  const still = times.steps.at(-1)!.settled;
  const { body, layout, sheet } = filmStage({ film, times, id: "f", still });
  // Who goes to a step sees what has come of it; of a wait, that somebody waits.
  const seconds = times.steps.map(({ from, settled, instants }, index) => {
    const waits = film.steps[index]!.messages.length === 0;
    return `${from.toFixed(2)} ${((waits ? instants[0]![1] : settled) + 0.3).toFixed(2)}`;
  });
  return markup`<section class="film" id="film" data-steps="${seconds.join(" ")}" data-length="${times.length.toFixed(2)}">
<h2>${film.title}${caseName !== undefined && markup` <span class="soft">· ${caseName}</span>`}</h2>
<style>${trusted(filmPictureStyle + filmPageStyle)}${sheet.style()}</style>
<div class="film-player"><svg class="film-stage" viewBox="0 0 ${layout.width} ${layout.height}" role="img" aria-label="${film.title}" tabindex="0">${body}</svg>
<p class="film-caption" aria-live="polite"></p>
<input class="film-seek" type="range" min="0" max="${times.length.toFixed(2)}" step="0.01" value="0" aria-label="Position in the film">
</div>
<ol class="film-strip">${film.steps.map(
    (step, index) =>
      markup`<li id="film=${String(index + 1)}"><h3><a href="#film=${String(index + 1)}"><span>${String(index + 1)}. ${step.name}</span> <time>${instantText(step.from)}</time></a></h3>${filmStill(film, step)}<p>${step.text}</p></li>
`,
  )}</ol>
<div class="film-player"><div class="film-controls"><button type="button" class="film-back">◀ Step</button><button type="button" class="film-play">▶ Play</button><button type="button" class="film-on">Step ▶</button><label>speed <select class="film-speed"><option value="0.5">½×</option><option value="1" selected>1×</option><option value="2">2×</option><option value="4">4×</option></select></label><span class="soft">Space plays, ← and → step; the address keeps the step.</span></div></div>
${filmOperations(drawn, wrong)}
</section><script>${trusted(playerScript.text)}</script>
`;
}
