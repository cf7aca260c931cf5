/** The controls of a scenario file, as the overview and the playground show them. */

import type { RunResult } from "../../properties/results/run-result.ts";
import { type Markup, markup } from "../text/escape.ts";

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
