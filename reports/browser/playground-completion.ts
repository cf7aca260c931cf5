/** The editor's completions and hover text. */

import { autocompletion, type Completion, startCompletion } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import type { EditorState, Extension } from "@codemirror/state";
import { EditorView, hoverTooltip } from "@codemirror/view";
import { describeKey, type Schema, type Suggestion, suggest } from "./playground-schema.ts";

/** Returns undefined until the schema, which is at the end of the page, has loaded. */
export type SchemaReader = () => Schema | undefined;

/** Descriptions have their code in backquotes. */
function renderDescription(description: string): HTMLElement {
  const element = document.createElement("div");
  element.className = "lab-description";
  for (const [index, textContent] of description.split("`").entries())
    element.append(
      index % 2 === 0
        ? textContent
        : Object.assign(document.createElement("code"), { textContent }),
    );
  return element;
}

export function renderKeyHelp(
  schema: Schema | undefined,
  state: EditorState,
  offset: number,
  side: -1 | 1,
): HTMLElement | undefined {
  const node = syntaxTree(state).resolveInner(offset, side);
  const found = schema && describeKey(schema, state.doc.toString(), node);
  return found && renderDescription(`\`${found.key}\`: ${found.description}`);
}

function toCompletion(suggestion: Suggestion, index: number): Completion {
  const { label, description, isKey, before, after } = suggestion;
  return {
    label,
    // The schema lists the most important keys first.
    sortText: String(index).padStart(4, "0"),
    ...(description && { detail: description.replaceAll("`", "") }),
    ...(description && { info: () => renderDescription(description) }),
    apply(view, _, from, to) {
      view.dispatch({
        changes: { from, to, insert: before + after },
        selection: { anchor: from + before.length },
        scrollIntoView: true,
        userEvent: "input.complete",
      });
      if (isKey && before !== label) startCompletion(view);
    },
  };
}

export const createSchemaHelp = (readSchema: SchemaReader): Extension => [
  autocompletion({
    icons: false,
    // Most suggested values are only examples, so Enter must not replace a typed one.
    selectOnOpen: false,
    override: [
      (context) => {
        const schema = readSchema();
        if (!schema || !(context.explicit || context.matchBefore(/\S|[:,-] /))) return null;
        const { from, to, suggestions } = suggest(
          schema,
          context.state.doc.toString(),
          context.pos,
        );
        return { from, to, options: suggestions.map(toCompletion) };
      },
    ],
  }),
  // The list scrolls, and not every browser makes such an element focusable.
  EditorView.updateListener.of(({ view }) =>
    view.dom.querySelector("[role=listbox]")?.setAttribute("tabindex", "0"),
  ),
  hoverTooltip(
    ({ state }, offset, side) => {
      const { parent, from, to } = syntaxTree(state).resolveInner(offset, side);
      const dom = parent?.name === "Key" && renderKeyHelp(readSchema(), state, offset, side);
      return dom ? { pos: from, end: to, create: () => ({ dom }) } : null;
    },
    { hideOnChange: true },
  ),
];
