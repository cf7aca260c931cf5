/** The "transactions" picture: statements side by side in time order, and their dependencies. */

import type { TransactionExample } from "../../../properties/results/example-data.ts";
import { instantText, lengthText } from "../../../sim/parts/text/number-text.ts";
import { type Markup, type MarkupPart, markup } from "../../text/escape.ts";
import { hasOtherViolation, type LeadRenderer, renderLeadPanes } from "../lead-picture.ts";
import {
  dependencyNames,
  describeDependency,
  describeEnd,
  describeError,
  describeStatement,
  explainExample,
  nameTransaction,
} from "./transaction-text.ts";

export const renderTransactionsLead: LeadRenderer = (input) => {
  const main = input.leadCases[0]?.recording.examples?.transactions[0];
  if (main === undefined || (!main.isAnomaly && hasOtherViolation(input, "transactions")))
    return undefined;
  const hasNoTransactions = main.transactions.every(({ form }) => form === "separate-requests");
  return renderLeadPanes(input, {
    title: `Concurrent ${hasNoTransactions ? "requests" : "transactions"} from this run, statement by statement`,
    draw: ({ recording }) => {
      const example = chooseCounterpart(recording.examples?.transactions ?? [], main);
      return example === undefined
        ? markup`<p class="soft">No pair of conflicting transactions could be singled out in this case.</p>`
        : renderTransactionExample(example);
    },
  });
};

/** Prefers the main example's pattern, but never hides an anomaly behind a harmless example. */
function chooseCounterpart(examples: readonly TransactionExample[], main: TransactionExample) {
  const anomalies = examples.filter(({ isAnomaly }) => isAnomaly);
  const choices = anomalies.length > 0 ? anomalies : examples;
  const find = (pattern: string) => choices.find((each) => each.pattern === pattern);
  const conflictFreeExample = main.pattern === "gap deadlock" ? find("no conflict") : undefined;
  return find(main.pattern) ?? conflictFreeExample ?? choices[0];
}

export function renderTransactionExample(example: TransactionExample): Markup {
  const { transactions, isAnomaly } = example;
  const rows = listRows(example);
  const start = Math.min(...transactions.flatMap(({ statements }) => statements[0]?.sent ?? []));
  const heads = transactions.map(
    ({ client }, index) =>
      markup`<th scope="col"><b>${nameTransaction(example, index)}</b> ${client}</th>`,
  );
  const body = rows.map(
    ({ at, column, content, style }) =>
      markup`<tr><td>${Number.isFinite(at) && `+${((at - start) / 1_000).toFixed(1)}\u00a0ms`}</td>${transactions.map((_, index) => (index === column ? markup`<td class="${style}">${content}</td>` : markup`<td></td>`))}</tr>`,
  );
  const [name, explanation] = explainExample(example);
  return markup`<div class="conflict ${isAnomaly ? "anomaly" : "handled"}"><div class="wide" tabindex="0" role="group" aria-label="Statements in time order"><table class="statements" style="min-width:${80 + 90 * transactions.length}px"><thead><tr><th scope="col">${instantText(start)}</th>${heads}</tr></thead><tbody>${body}</tbody></table></div>${renderDependencies(example)}<p class="conclusion"><b>${name}.</b> ${explanation}</p></div>`;
}

interface Row {
  /** The time of the response, or of the request if the row shows no response. */
  readonly at: number;
  readonly column: number;
  readonly content: MarkupPart;
  readonly style: string;
}

function listRows(example: TransactionExample): Row[] {
  const rows = example.transactions.flatMap((transaction, column): Row[] => {
    const { statements, form, outcome, ended = Number.POSITIVE_INFINITY } = transaction;
    const statementRows = statements.flatMap((_, index) =>
      listStatementRows(example, column, index),
    );
    if (form === "separate-requests") return statementRows;
    const style = outcome === "ok" ? "step ended" : "step stopped";
    return [...statementRows, { at: ended, column, content: describeEnd(transaction), style }];
  });
  // Subtracting two infinite times would give NaN.
  return rows.sort((one, other) => (one.at === other.at ? 0 : one.at - other.at));
}

/** Returns the row of a statement, and a second one if its wait or its result is notable. */
function listStatementRows(
  { transactions, dependencies }: TransactionExample,
  column: number,
  index: number,
): Row[] {
  const { statements, form, outcome, error: transactionError } = transactions[column]!;
  const statement = statements[index]!;
  const { sent, answered: respondedAt, error } = statement;
  const isThisStatement = (endpoint: readonly number[]): boolean =>
    endpoint[0] === column && endpoint[1] === index;
  const marks = dependencies.flatMap(({ from, to }, dependencyIndex) =>
    isThisStatement(from) || isThisStatement(to) ? renderMark(dependencyIndex) : [],
  );
  const hasResult = form === "one-request" ? outcome === "ok" : respondedAt !== undefined && !error;
  const content = markup`${describeStatement(statement, hasResult)}${marks}`;
  const at = respondedAt ?? sent;
  const row = { at, column, content, style: marks.length > 0 ? "step involved" : "step" };

  // The row that ends the transaction reports the error that aborted it.
  const isReportedAtEnd =
    form === "interactive" && error === transactionError && index === statements.length - 1;
  const verb = form === "separate-requests" && outcome === "fail" ? "rejected" : "failed";
  const failure = error !== undefined && !isReportedAtEnd && `${verb}: ${describeError(error)}`;
  const createResultRow = (text: string, style: string): Row => ({ ...row, content: text, style });

  const waitsForLock = dependencies.some(
    ({ kind, from }) => kind === "waits" && isThisStatement(from),
  );
  if (waitsForLock && respondedAt !== undefined) {
    const [request, wait] = [{ ...row, at: sent }, lengthText(respondedAt - sent)];
    if (failure) return [request, createResultRow(`${failure} (${wait})`, "step stopped")];
    return error ? [request] : [request, createResultRow(`done after waiting ${wait}`, "step")];
  }
  const isAcknowledgedWrite =
    form === "separate-requests" && statement.kind !== "get" && outcome === "ok";
  const result = isAcknowledgedWrite ? "acknowledged" : failure;
  return result ? [row, createResultRow(result, failure ? "step stopped" : "step ended")] : [row];
}

const renderMark = (index: number): Markup => markup` <span class="mark">${index + 1}</span>`;

/** Two transactions are drawn side by side. A longer cycle has one row for each arrow. */
function renderDependencies(example: TransactionExample): MarkupPart {
  const { transactions, dependencies } = example;
  if (dependencies.length === 0) return undefined;
  const isPair = transactions.length === 2;
  const box = (index: number): Markup =>
    markup`<b class="box${transactions[index]!.outcome === "fail" && " stopped"}">${nameTransaction(example, index)}</b>`;
  const arrows = dependencies.map((dependency, index) => {
    const { from, to, kind } = dependency;
    const isDataDependency = kind !== "waits" && kind !== "overlaps";
    const isRolledBack = isDataDependency && transactions[to[0]]!.outcome === "fail";
    const arrow = markup`<p class="edge ${isPair && from[0] === 1 ? "leftward" : "rightward"}${isRolledBack && " undone"}">${renderMark(index)} ${describeDependency(example, dependency)}${isDataDependency && markup` <span class="soft">(${dependencyNames[kind]})</span>`}</p>`;
    return isPair
      ? arrow
      : markup`<div class="cycle">${box(from[0])}<div>${arrow}</div>${box(to[0])}</div>`;
  });
  return isPair ? markup`<div class="cycle">${box(0)}<div>${arrows}</div>${box(1)}</div>` : arrows;
}
