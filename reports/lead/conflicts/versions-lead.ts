/** The "versions" picture: two writes to one key, their common ancestor, and what was read later. */

import type {
  Columns,
  VersionExample,
  VersionRead,
  VersionWrite,
} from "../../../properties/results/example-data.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { countOf, countText, instantText } from "../../../sim/parts/text/number-text.ts";
import { type Markup, type MarkupPart, markup } from "../../text/escape.ts";
import { hasOtherViolation, type LeadRenderer, renderLeadPanes } from "../lead-picture.ts";
import { describeError } from "./transaction-text.ts";
import {
  describeWrite,
  explainVersions,
  findSetChanges,
  listItems,
  writeNames,
} from "./version-text.ts";

export const renderVersionsLead: LeadRenderer = (input) => {
  const main = input.leadCases[0]?.recording.examples?.versions;
  if (main === undefined || (!main.isAnomaly && hasOtherViolation(input, "versions")))
    return undefined;
  return renderLeadPanes(input, {
    title: "Two writes to one key from this run, and what was read afterward",
    draw: ({ recording: { examples } }) =>
      examples?.versions === undefined
        ? markup`<p class="soft">No pair of conflicting writes could be singled out in this case.</p>`
        : renderVersionExample(examples.versions),
  });
};

export function renderVersionExample(example: VersionExample): Markup {
  const { key, writes, reads, partition, isAnomaly, otherWrites } = example;
  const [first, second] = writes;
  const hasAncestor =
    first.base !== undefined && JSON.stringify(first.base) === JSON.stringify(second.base);
  const ancestor =
    hasAncestor &&
    markup`<div class="version"><p>Both clients start from <b>${key}</b> =</p>${renderValues(example, first.base)}</div>${renderConnector("fork")}`;
  const isSuccessor = first.value !== undefined && second.base?.includes(first.value) === true;
  const divider =
    partition === undefined
      ? markup`<div class="between" aria-hidden="true">${!hasAncestor && isSuccessor && "→"}</div>`
      : markup`<div class="between split"><span>network partition</span></div>`;
  const [name, explanation] = explainVersions(example);
  return markup`<div class="conflict ${isAnomaly ? "anomaly" : "handled"}">${ancestor || markup`<p class="key-name">Key <b>${key}</b></p>`}<div class="branches">${renderWrite(example, 0, !hasAncestor)}${divider}${renderWrite(example, 1, !hasAncestor)}</div>${renderConnector("join")}<div class="version result">${reads.map((read) => renderRead(example, read))}${otherWrites > 0 && markup`<p class="soft">after ${countOf(otherWrites, "other write")} to this key</p>`}</div><p class="conclusion"><b>${name}.</b> ${explanation}</p></div>`;
}

const renderConnector = (kind: "fork" | "join"): Markup =>
  markup`<div class="connector ${kind}" aria-hidden="true"><i></i><i></i></div>`;

function renderWrite(example: VersionExample, index: 0 | 1, showsBase: boolean): Markup {
  const { writes, isSet, loser } = example;
  const write = writes[index];
  const { client, sent, base, value, columns, timestamp, clock } = write;
  // Show enough digits to tell the two times apart.
  const digits = Math.abs(writes[0].sent - writes[1].sent) < 2_000 ? 4 : 3;
  const notes = [
    describeOutcome(write),
    timestamp !== undefined && `timestamp ${instantText(timestamp, 6)}`,
    clock &&
      markup`vector clock ${clock.map(([node, count]) => markup`<span class="entry">${node}: ${String(count)}</span> `)}`,
  ];
  return markup`<div class="version${loser === index && " loser"}"><p><b>${writeNames[index]}</b> ${client} at ${instantText(sent, digits)}</p>${showsBase && base !== undefined && markup`<div class="seen"><span class="soft">starts from</span>${renderValues(example, base)}</div>`}<p><b>${describeWrite(write, isSet)}</b></p>${value !== undefined && renderValues(example, [value], columns)}${notes.map((note) => note && markup`<p class="soft note-line">${note}</p>`)}</div>`;
}

function describeOutcome({ outcome, error }: VersionWrite): string {
  if (outcome === "ok") return "acknowledged";
  return outcome === "fail" ? `rejected: ${describeError(error ?? "error")}` : "not acknowledged";
}

const maxSiblings = 4;

function renderRead(example: VersionExample, read: VersionRead): Markup {
  const { values, isFinal, region, sent, columns } = read;
  const { isSet, writes, result, item = "" } = example;
  const title = `${isFinal ? "The final read" : "A read"}${region === undefined ? "" : ` in ${region}`} at ${instantText(sent)} returns`;
  const lostItemChip = result === "item-lost" && markup`<del class="chip">${item}</del>`;
  if (values.length < 2)
    return markup`<p>${title}</p>${renderValues(example, values, columns, lostItemChip)}`;
  const isWritten = (value: Value): boolean => writes.some((write) => write.value === value);
  const visible = values.length > maxSiblings ? values.filter(isWritten) : values;
  const siblings = visible.map(
    (value) => markup`<div class="sibling">${renderValues(example, [value])}</div>`,
  );
  return markup`<p>${title} ${countOf(values.length, "sibling")}${visible.length > 0 && visible.length < values.length && ", including"}</p><div class="seen">${siblings}</div>${isSet && markup`<div class="seen"><span>merged</span>${renderValues(example, values, undefined, lostItemChip)}</div>`}`;
}

/** Larger sets show only the items that the two writes changed, and count the rest. */
const maxItems = 6;
const maxCharacters = 160;

/** Renders a value, or the union of several sets. */
function renderValues(
  example: VersionExample,
  values: readonly Value[],
  columns: Columns = {},
  suffix?: MarkupPart,
): Markup {
  const { isSet, writes, item: focus } = example;
  const all = isSet ? listItems(values) : values.map(String);
  const changed = (isSet ? writes.map(findSetChanges) : []).flatMap(({ added, removed }) => [
    ...added.slice(0, 2),
    ...removed.slice(0, 2),
  ]);
  const visible =
    all.length > maxItems ? all.filter((each) => each === focus || changed.includes(each)) : all;
  const omittedCount = all.length - visible.length;
  const columnTexts = Object.entries(columns).map(([name, value]) => `${name} = ${value}`);
  const chips = [...visible, ...columnTexts].map(
    (text) =>
      markup`<span class="chip${isSet && text === focus && " focus"}">${text.length > maxCharacters ? `a value of ${countText(text.length)} characters` : text}</span>`,
  );
  const noun = isSet ? "item" : "value";
  return markup`<p class="chips">${all.length === 0 && markup`<span class="chip none">no item</span>`}${chips}${omittedCount > 0 && markup`<span>${visible.length > 0 ? `+ ${countOf(omittedCount, `other ${noun}`)}` : countOf(omittedCount, noun)}</span>`}${suffix}</p>`;
}
