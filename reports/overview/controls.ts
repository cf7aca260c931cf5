/** The controls of a scenario file, as the overview and the playground show them. */

import type { RunResult } from "../../properties/results/run-result.ts";
import { type Markup, markup } from "../text/escape.ts";

export const controlStyle = `
.choices{display:flex;flex-wrap:wrap;gap:8px 24px;align-items:flex-end}.choices fieldset{display:flex;flex-wrap:wrap;gap:3px;min-width:0;margin:0;padding:0;border:0}.choices legend{padding:0 0 2px;font-size:13px;color:var(--soft)}
.choices label{position:relative;min-width:44px;padding:5px 12px;font-size:14px;font-weight:650;text-align:center;background:var(--paper);border:1px solid var(--faint);border-radius:4px;cursor:pointer}.choices label:hover{background:var(--ok-soft)}
.choices input{position:absolute;inset:0;width:100%;height:100%;margin:0;opacity:0;cursor:pointer}.choices label:has(:checked){color:var(--paper);background:var(--ok);border-color:var(--ok)}.choices label:has(:focus-visible){outline:2px solid var(--ink);outline-offset:1px}
.choices .noted{display:flex;flex-wrap:wrap;gap:4px 24px;align-items:flex-end}.choices .control-note{flex:0 1 340px;margin:0;font-size:13px;line-height:1.35;color:var(--soft)}
@media (forced-colors:active){.choices label:has(:checked){text-decoration:underline;border-width:3px}}
`;

/**
 * Renders a group of radio buttons for each control. `data-default` marks the file's own value.
 * A note that several controls share follows the last of them.
 *
 * @param prefix makes the names of the groups unique in the page
 */
export const renderControls = ({ controls = [] }: RunResult, prefix: string): Markup =>
  markup`${controls.map((control, index) => {
    const { name, label, note, value, values } = control;
    const buttons = [...new Set([...values, value])].map(
      (word) =>
        markup`<label><input type="radio" autocomplete="off" name="${prefix}${name}" data-name="${name}" value="${word}"${word === control.default && markup` data-default`}${word === value && markup` checked`}>${word}</label>`,
    );
    const last = controls.findLastIndex((each) => each.note === note);
    const noteId = `${prefix}control-note-${last}`;
    const group = markup`<fieldset${note && markup` aria-describedby="${noteId}"`}><legend>${label}</legend>${buttons}</fieldset>`;
    // A note must not wrap to a line below another control.
    return note && index === last
      ? markup`<div class="noted">${group}<p class="control-note" id="${noteId}">${note}</p></div>`
      : group;
  })}`;

/** @param link opens a file with these controls in the playground */
export function addControlValues(link: string, values: Readonly<Record<string, string>>): string {
  const query = String(new URLSearchParams(values));
  return query ? `${link}&set=${encodeURIComponent(query)}` : link;
}
