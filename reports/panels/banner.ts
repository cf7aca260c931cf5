import { countText, instantText, lengthText } from "../../properties/number-text.ts";
import type { RunResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, type MarkupPart, markup } from "../escape.ts";
import { timeId } from "../links.ts";
import { renderAnnouncements } from "./announcements.ts";
import { renderExpectedFailureNote } from "./expected-failure-note.ts";
import { capitalizeFirst, renderVerdictBadge } from "./verdict-badge.ts";

/** Renders the scenario's question, its result, and the command that reproduces the run. */
export function renderBanner(result: RunResult, cases: readonly CaseView[]): Markup {
  return markup`<header>
<p class="eyebrow">${result.tool} · <b>${result.scenario}</b></p>
<h1>${result.question}</h1>
${renderAnnouncements(result)}${renderCapacityAnswer(result) ?? renderVerdict(result, cases)}
<p class="replay"><code id="replay">${result.replay}</code><button type="button" data-copy="replay" hidden>Copy</button><span class="small soft">reproduces this run exactly</span></p>
${result.verdict === "broken" && renderNextSteps(result)}</header>
`;
}

const renderVerdict = (result: RunResult, cases: readonly CaseView[]): Markup =>
  markup`<div class="verdict ${result.verdict}">${renderVerdictBadge(result.verdict, capitalizeFirst(result.verdict))}<div><p class="answer">${result.sentence}</p>${result.cause !== undefined && markup`<p class="cause">${result.cause}</p>`}${renderExpectedFailureNote(result.cases.flatMap(({ properties }) => properties))}${renderViolationLink(cases)}</div></div>`;

/** For a user's table, the answer replaces a passing verdict, which is only about consistency. */
function renderCapacityAnswer({ capacity, verdict, sentence }: RunResult): Markup | undefined {
  if (capacity === undefined || verdict !== "holds") return undefined;
  const [style, word] = capacity.isYes ? (["holds", "Yes"] as const) : (["broken", "No"] as const);
  return markup`<div class="verdict ${style}">${renderVerdictBadge(style, word)}<div><p class="answer">${capacity.sentence.slice(word.length + 2)}</p><p class="cause">No consistency check failed: ${sentence}</p></div></div>`;
}

/**
 * Suggests commands for debugging a failure: `shrink` to minimize the run and `trace` to follow one
 * request.
 */
function renderNextSteps({ replay, cases }: RunResult): Markup | undefined {
  // Suggest nothing for a run with `--workload` or `--check`. Neither command accepts a recorded
  // log. `trace` accepts only settings, so it is suggested only if the run has no other flags.
  if (/ --(workload|check)\b/.test(replay)) return undefined;
  const shrink = [
    replay.replace(" run ", " shrink "),
    "finds the minimal set of requests and faults that still fails",
  ];
  const trace = / --(?!seed|set)/.test(replay) ? undefined : findTraceFlags(cases);
  const steps = [
    shrink,
    ...(trace === undefined
      ? []
      : [
          [
            `${replay.replace(" run ", " trace ")}${trace}`,
            "shows every event that one of the failing requests caused",
          ],
        ]),
  ];
  return markup`<ul class="steps">${steps.map(([command, description]) => markup`<li><code>${command}</code> <span class="small soft">${description}</span></li>`)}</ul>
`;
}

/**
 * Returns the `quorate trace` flags that select the first request involved in an unexpected
 * violation.
 */
function findTraceFlags(cases: RunResult["cases"]): string | undefined {
  for (const [index, { name, properties }] of cases.entries()) {
    const violated = properties.find(
      ({ verdict, expected, operations }) =>
        verdict === "broken" && expected === "holds" && operations.length > 0,
    );
    if (violated === undefined) continue;
    const caseFlag = index === 0 ? "" : ` --case '${name.replaceAll("'", "'\\''")}'`;
    return `${caseFlag} --request r${violated.operations[0]}`;
  }
  return undefined;
}

const eventFiles = ["history.jsonl", "history.txt", "trace.jsonl"];

/** Renders the details that identify this run. */
export function renderRunFacts(result: RunResult, isReportOnly: boolean): Markup {
  const files = [...(isReportOnly ? [] : eventFiles), "results.json", "config.json"];
  const nextStep = isReportOnly
    ? markup`<code>npx quorate replay FOLDER --write-files</code> adds the history and the trace.`
    : markup`<code>npx quorate export</code> converts them for Elle, Porcupine, Jepsen and ShiViz.`;
  const rows: readonly (readonly [string, MarkupPart])[] = [
    ["seed", String(result.seed)],
    ["configuration", result.configHash],
    ["fingerprint", result.fingerprint],
    ["events", countText(result.events)],
    ["simulated time", lengthText(result.virtualTime)],
    ["version", `${result.tool} ${result.version}`],
  ];
  return markup`<section id="run"><h2>This run</h2>
<dl class="facts">${rows.map(([name, value]) => markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
<p class="small soft source">Files in the same folder as this page: ${files.map((name, index) => markup`${index > 0 && ", "}<a href="${name}">${name}</a>`)}. ${nextStep}</p>
${result.source !== "" && markup`<p class="small soft source">Source: ${result.source}.</p>`}</section>
`;
}

/**
 * Links to the first unexpected violation, or else to the first expected one. `violation.meant` is
 * true if the scenario expects the violation.
 */
function renderViolationLink(cases: readonly CaseView[]): Markup | undefined {
  const all = cases.flatMap(({ number, violations }) =>
    violations.map((violation) => ({ number, violation })),
  );
  const first = all.find(({ violation }) => !violation.meant) ?? all[0];
  if (first === undefined) return undefined;
  const { number, violation } = first;
  const text = violation.meant ? "Jump to the expected violation" : "Jump to the first violation";
  return markup`<a class="small" href="#${timeId(number, violation.at)}">${text}, at ${instantText(violation.at)}</a>`;
}
