/**
 * The lab's editor, as the element `<scenario-editor>`. It is a script of its own, so that the tests
 * of the lab's script can still forbid timers and storage.
 */

import {
  acceptCompletion,
  closeBrackets,
  closeBracketsKeymap,
  startCompletion,
} from "@codemirror/autocomplete";
import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  isolateHistory,
  redo,
  redoDepth,
  undo,
  undoDepth,
} from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { syntaxHighlighting } from "@codemirror/language";
import { type Diagnostic, linter, lintGutter } from "@codemirror/lint";
import { presentableDiff } from "@codemirror/merge";
import { ChangeSet, EditorState, type Extension, type Text, Transaction } from "@codemirror/state";
import { EditorView, keymap, lineNumbers, type ViewUpdate } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { getById, selectAll } from "./dom.ts";
import type { FileError } from "./lab-protocol.ts";
import { createSchemaHelp, renderKeyHelp, type SchemaReader } from "./playground-completion.ts";

interface EditorOptions {
  readonly readSchema: SchemaReader;
  findErrors(text: string): Promise<readonly FileError[]>;
  /** Called after each change, except those of `replace` and `applyEdit`. */
  onType(): void;
  onRun(): void;
}

const pageEvent = "page";
const savedFields = { history: historyField };
const storageKey = `quorate-editor ${location.pathname}`;

/** A browser may deny storage, or have no room. The address then still has the text. */
function tryStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

const findChanges = (before: string, after: string): ChangeSet =>
  ChangeSet.of(
    presentableDiff(before, after, { timeout: 500 }).map(({ fromA, toA, fromB, toB }) => ({
      from: fromA,
      to: toA,
      insert: after.slice(fromB, toB),
    })),
    before.length,
  );

/** Marks the word at the error's position. */
function toDiagnostic(doc: Text, error: FileError): Diagnostic {
  const line = doc.line(Math.min(error.line, doc.lines));
  const from = Math.min(line.from + error.column - 1, line.to);
  const [word] = /^.?[^\s,:\]}]*/.exec(doc.sliceString(from, line.to))!;
  return { from, to: from + word.length, severity: "error", message: error.reason };
}

/** A phone cannot hover, and a screen reader does not announce a mark, so errors are also listed. */
function listErrors(errors: readonly FileError[]): void {
  const lines = errors.map(({ line, reason }) => `Line ${line}: ${reason}`).join("\n");
  if (getById("lab-file-errors").textContent !== lines)
    getById("lab-file-errors").textContent = lines;
}

export class ScenarioEditor extends HTMLElement {
  readonly defaultValue = this.textContent;
  /** The user's file that a built-in scenario last replaced. */
  ownText: string | undefined;
  private view!: EditorView;
  /** The text is a placeholder for that of the link, so it is no step of the undo history. */
  private isPlaceholder = false;

  /** Restores the tab's text and undo history, which outlast a reload. */
  start(options: EditorOptions): void {
    const extensions = this.listExtensions(options);
    const saved = tryStorage((storage) => {
      const { state, ownText } = JSON.parse(storage.getItem(storageKey)!);
      this.ownText = ownText;
      return EditorState.fromJSON(state, { extensions }, savedFields);
    });
    const doc = this.defaultValue;
    this.isPlaceholder = saved === undefined;
    this.replaceChildren();
    this.view = new EditorView({
      state: saved ?? EditorState.create({ doc, extensions, selection: { anchor: doc.length } }),
      parent: this,
    });
    this.showHistory();
    const save = () => {
      const state = this.view.state.toJSON(savedFields);
      const json = JSON.stringify({ state, ownText: this.ownText });
      tryStorage((storage) => storage.setItem(storageKey, json));
    };
    addEventListener("pagehide", save);
    // A phone discards a hidden tab without another event.
    document.addEventListener("visibilitychange", save);
  }

  get value(): string {
    return this.view.state.doc.toString();
  }

  /** Shows another file, as one step of the undo history. */
  replace(text: string): void {
    const { state } = this.view;
    const insert = state.toText(text);
    if (!insert.eq(state.doc))
      this.view.dispatch({
        changes: { from: 0, to: state.doc.length, insert },
        selection: { anchor: insert.length },
        annotations: [isolateHistory.of("full"), Transaction.addToHistory.of(!this.isPlaceholder)],
        userEvent: pageEvent,
      });
    this.isPlaceholder = false;
  }

  /** Applies the edit of an earlier text as one step, and keeps what was typed since then. */
  applyEdit(before: string, after: string): void {
    if (before === after) return;
    const changes = findChanges(before, after).map(findChanges(before, this.value), true);
    this.view.dispatch({
      changes,
      selection: this.view.state.selection.map(changes, 1),
      annotations: isolateHistory.of("full"),
      userEvent: pageEvent,
    });
  }

  /** Returns false if the history has no such step. */
  step(direction: "undo" | "redo"): boolean {
    return { undo, redo }[direction](this.view);
  }

  suggest(): void {
    this.focus();
    startCompletion(this.view);
  }

  override focus(): void {
    this.view.focus();
    this.view.dispatch({ scrollIntoView: true });
  }

  /**
   * Changes the page. If the user is working in the editor, the answer and the errors below it are
   * on the screen afterward, as far as the cursor leaves room for them.
   */
  keepInView(change: () => void): void {
    const isInUse =
      document.activeElement?.matches("#lab-text, #lab-run") &&
      this.getBoundingClientRect().top < innerHeight;
    change();
    if (!isInUse) return;
    getById("lab-file-help").scrollIntoView({ block: "nearest" });
    this.view.dispatch({ scrollIntoView: true });
  }

  /** Tab does not indent, so that it can leave the editor. */
  private listExtensions(options: EditorOptions): Extension {
    const run = () => {
      options.onRun();
      return true;
    };
    return [
      lineNumbers(),
      history(),
      yaml(),
      syntaxHighlighting(classHighlighter),
      closeBrackets(),
      createSchemaHelp(options.readSchema),
      lintGutter(),
      linter(async ({ state: { doc } }) => {
        const errors = await options.findErrors(doc.toString());
        if (doc.eq(this.view.state.doc)) this.keepInView(() => listErrors(errors));
        return errors.map((error) => toDiagnostic(doc, error));
      }),
      keymap.of([
        ...["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run })),
        { key: "Tab", run: acceptCompletion },
        ...closeBracketsKeymap,
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        id: "lab-text",
        tabindex: "0",
        "aria-labelledby": "lab-file-heading",
        "aria-describedby": "lab-file-errors lab-file-note lab-file-keys",
      }),
      // The lab opens a dropped file, which must not also be inserted.
      EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
      // The Undo button beside the cluster must not scroll to the editor.
      EditorView.scrollHandler.of((view) => !view.hasFocus),
      EditorView.updateListener.of((update) => this.handleUpdate(update, options)),
    ];
  }

  private handleUpdate(update: ViewUpdate, { readSchema, onType }: EditorOptions): void {
    const { state, view, docChanged, selectionSet, transactions } = update;
    if (view.hasFocus && (docChanged || selectionSet)) {
      const { head } = state.selection.main;
      const side = /\w/.test(state.sliceDoc(head, head + 1)) ? 1 : -1;
      getById("lab-key-help").replaceChildren(renderKeyHelp(readSchema(), state, head, side) ?? "");
    }
    if (!docChanged) return;
    this.isPlaceholder = false;
    this.showHistory();
    if (!transactions.some((each) => each.isUserEvent(pageEvent))) return onType();
    listErrors([]);
    getById("lab-key-help").replaceChildren();
  }

  /** A button with `disabled` would lose the focus at the last step. */
  private showHistory(): void {
    for (const button of selectAll("[data-step]")) {
      const countSteps = button.dataset.step === "undo" ? undoDepth : redoDepth;
      button.ariaDisabled = String(countSteps(this.view.state) === 0);
    }
  }
}

customElements.define("scenario-editor", ScenarioEditor);
