/** Renders the layout of a result as the opening of a page: question, setup, answer, tables and notes. */

import { capitalize } from "../../properties/outcome/findings.ts";
import { toneSymbols } from "../../properties/outcome/outcome.ts";
import { foldUniformColumns, type Scorecard } from "../../properties/outcome/scorecard.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import {
  countExpectations,
  listExpectationColumns,
  mergeEqualGroups,
} from "../summary/expectation-rows.ts";
import {
  type ExpectationRow,
  type Field,
  type ResultLayout,
  type ResultTable,
  sortLines,
  verdictSymbols,
} from "../summary/layout.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { type PageAnswer, type PageHeader, renderAnswer, renderPageHeader } from "./page-header.ts";
import { type FileLink, renderGroup, renderScorecard } from "./scorecard-table.ts";
import { renderVerdictBadge } from "./verdict-badge.ts";

export interface ResultSummary {
  readonly layout: ResultLayout;
  /** Replaces the layout's answer, which is only a part of what the terminal's closing lines say. */
  readonly answer: PageAnswer;
  /** Says which expectations were met, if that takes more than their count. */
  readonly expectationAnswer?: string | undefined;
  readonly linkFile?: FileLink | undefined;
}

export function renderSummary(header: Omit<PageHeader, "answer">, summary: ResultSummary): Markup {
  const [, setup = header.setup] = summary.layout.lines?.find(([it]) => it === "setup") ?? [];
  return markup`<div id="summary">${renderPageHeader({ ...header, setup, answer: openWithExpectations(summary) })}<div id="cases">${renderTablesAndNotes(summary)}</div></div>
`;
}

/** For a page that has its own question and setup. */
export const renderSummaryBody = (summary: ResultSummary): Markup =>
  markup`${renderAnswer(openWithExpectations(summary))}${renderTablesAndNotes(summary)}`;

const verdictTones = { holds: "good", unknown: "unknown", broken: "bad" } as const;

export const toVerdictAnswer = (verdict: Verdict, label: string): PageAnswer => ({
  tone: verdictTones[verdict],
  label,
  verdict,
});

/** The user's expectations are the question, so their count precedes the outcome. */
function openWithExpectations({ layout, answer, expectationAnswer }: ResultSummary): PageAnswer {
  const rows = layout.tables?.flatMap((it) => ("expectations" in it ? it.expectations : []));
  const label = expectationAnswer ?? countExpectations(rows ?? []);
  if (layout.caseAnswers?.length)
    return {
      ...answer,
      caseAnswers: layout.caseAnswers,
      details: [label, ...(answer.details ?? [])],
    };
  if (label === undefined) return answer;
  const { verdict = "holds", opening, suffix, details = [] } = answer;
  return {
    ...toVerdictAnswer(verdict, label),
    opening,
    details: [markup`${toneSymbols[answer.tone]} ${answer.label}${suffix}`, ...details],
  };
}

/** A long list of explanations scrolls, so that it does not push the picture far down. Answers never do. */
const renderScrollable = (name: string, content: MarkupPart): MarkupPart =>
  content &&
  markup`<div class="scrollable" tabindex="0" role="group" aria-label="${name}">${content}</div>`;

function renderTablesAndNotes({ layout, linkFile }: ResultSummary): MarkupPart {
  const { tables = [], lines = [], hints = [] } = layout;
  const notes = [
    ...sortLines(lines).filter(([label]) => label !== "setup"),
    ...hints.map((text): Field => ["checks", text]),
  ].map(([label, text], at, all): Field => [label === all[at - 1]?.[0] ? "" : label, text]);
  return markup`<div class="summary-parts">${tables.map((each) => renderResultTable(each, linkFile))}${renderScrollable("Notes", notes.length > 0 && renderFields(notes))}</div>`;
}

function renderResultTable(table: ResultTable, linkFile?: FileLink): MarkupPart {
  // The layout has the table's notes among its lines.
  if ("columns" in table) return renderScorecard(narrowTable(table), linkFile);
  if ("expectations" in table) return renderExpectations(table.expectations);
  if ("failedChecks" in table) {
    const checks = table.failedChecks.map(
      ({ verdict, heading, texts }) =>
        markup`<div class="failed-check">${renderVerdictBadge(verdict, heading)}${texts.map((text) => markup`<p>${text}</p>`)}</div>`,
    );
    return renderScrollable("Failed checks", checks.length > 0 && checks);
  }
  return renderFields(table);
}

export const renderFields = (fields: readonly Field[]): MarkupPart =>
  fields.length > 0 &&
  markup`<dl class="fields">${fields.map(([name, text]) => markup`${name && markup`<dt>${name}</dt>`}<dd>${text}</dd>`)}</dl>`;

/** A wider table states the columns that have one value for all rows in a line below it. */
const maxColumns = 7;

const narrowTable = (table: Scorecard): Scorecard =>
  foldUniformColumns(
    { ...table, notes: [] },
    (_, { detail, tone }) => table.columns.length > maxColumns && !detail && tone !== "bad",
  );

function renderExpectations(all: readonly ExpectationRow[]): MarkupPart {
  if (all.length === 0) return undefined;
  const rows = mergeEqualGroups(all);
  const columns = listExpectationColumns(rows);
  const body = rows.map((row, index) => {
    const { group, expectation, result, verdict } = row;
    const isFirst = group !== undefined && group !== rows[index - 1]?.group;
    const figures = columns.slice(1, -1).map((column) => markup`<td>${row[column] ?? "–"}</td>`);
    const tone = { holds: "plain", unknown: "degraded", broken: "bad" }[verdict];
    return markup`${isFirst && renderGroup({ name: group }, columns.length)}<tr><th scope="row">${expectation}</th>${figures}<td class="is-${tone}"><b>${verdictSymbols[verdict]}\u00a0${result}</b></td></tr>`;
  });
  return markup`<table class="scorecard expectations"><thead><tr>${columns.map((text) => markup`<th scope="col">${capitalize(text)}</th>`)}</tr></thead><tbody>${body}</tbody></table>`;
}
