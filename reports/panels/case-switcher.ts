import { type Markup, markup } from "../text/escape.ts";

/**
 * Renders the heading of the collapsed details, with the case switcher and "Expand all". The
 * controls are hidden without JavaScript, and the cases then follow one another.
 *
 * @param labels the names of the cases
 * @param selected the index of the case that is shown first
 */
export function renderCaseSwitcher(labels: readonly string[] = [], selected = 0): Markup {
  const options = labels.map(
    (label, index) =>
      markup`<option value="case-${index + 1}"${index === selected && markup` selected`}>${index + 1} of ${labels.length}: ${label}</option>`,
  );
  const switcher =
    labels.length > 1 &&
    markup`<label hidden>Case <select id="case-switcher" autocomplete="off">${options}</select></label>`;
  return markup`<div class="switcher"><h2>Details</h2>${switcher}<button type="button" id="expand-all" hidden>Expand all</button></div>
`;
}
