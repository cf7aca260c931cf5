import type { CaseAnswer } from "../../properties/outcome/case-answers.ts";
import { type OutcomeTone, toneSymbols } from "../../properties/outcome/outcome.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";

export interface PageAnswer {
  readonly tone: OutcomeTone;
  readonly label: string;
  /** The author's own answer, which precedes the label. */
  readonly opening?: string | undefined;
  /** Only "broken" makes the headline red. */
  readonly verdict?: Verdict | undefined;
  /** Follows the label on its line. */
  readonly suffix?: MarkupPart;
  /** These rows replace the label and its suffix. */
  readonly caseAnswers?: readonly CaseAnswer[] | undefined;
  /** One paragraph each. Empty ones are left out. */
  readonly details?: readonly MarkupPart[];
}

export interface PageHeader {
  /** The command or feature that wrote the page. It also marks the file as generated. */
  readonly command: string;
  /** The input of the command, such as a scenario and its seed. */
  readonly subject: string;
  /** Also use it as the page's title. */
  readonly question: string;
  /** The setup line of a simulation. */
  readonly setup?: string | undefined;
  readonly answer?: PageAnswer;
  readonly link?: MarkupPart;
  /** Changes to the scenario that the reader must know before the answer. */
  readonly notice?: MarkupPart;
}

export const renderHeaderTag = (command: string): Markup => markup`<header data-page="${command}">`;

/** Leads back from the playground next to an overview. It also marks that file as generated. */
export const overviewNavigation = markup`<nav data-page="overview-playground" class="small" aria-label="Overview" style="max-width:1168px;margin:0 auto;padding:12px 24px 0"><a href="overview.html">Back to the overview</a></nav>`;

export function renderPageHeader(header: PageHeader): Markup {
  const { command, subject, question, setup, answer, link, notice } = header;
  return markup`${renderHeaderTag(command)}
<p class="eyebrow topline"><span>quorate ${command} · <b>${subject}</b></span>${link}</p>
<h1 class="question">${question}</h1>
${setup && markup`<p class="simulated">Simulated: ${setup}</p>`}${notice}${answer && renderAnswer(answer)}
</header>
`;
}

export function renderAnswer(answer: PageAnswer): Markup {
  const { tone, label, opening, verdict, suffix, caseAnswers: cases = [], details = [] } = answer;
  const renderOutcome = (own: OutcomeTone, text: string) =>
    markup`<b class="outcome"><span aria-hidden="true">${toneSymbols[own]}</span> ${text}</b>`;
  const finding =
    cases.length > 0
      ? markup`<dl class="case-answers">${cases.map((it) => markup`<dt class="is-${it.tone}">${renderOutcome(it.tone, it.name)}</dt><dd>${it.text}</dd>`)}</dl>`
      : markup`<p class="finding">${renderOutcome(verdict === "broken" ? "bad" : tone, label)}${suffix}</p>`;
  return markup`<div class="result${verdict === "broken" && " broken"}">${opening && markup`<p class="answer">${opening}</p>`}${finding}${details.map((text) => text && markup`<p class="answer">${text}</p>`)}</div>`;
}
