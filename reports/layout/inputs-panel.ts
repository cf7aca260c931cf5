import type { RecordedInputs } from "../../properties/results/run-inputs.ts";
import { shellQuote } from "../../sim/parts/text/shell-quote.ts";
import { type Markup, markup } from "../text/escape.ts";
import { renderDisclosure } from "./collapsed-panel.ts";

/** Base64 survives display names, other line endings and encodings, and being saved by a browser. */
export const toDataUrl = (text: string): string =>
  `data:application/octet-stream;base64,${btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(""))}`;

/** Returns a command that needs only the page and the files that the page does not contain. */
export const formatReportCommand = (
  command: string,
  { needed = [], pageName = "report.html" }: RecordedInputs,
): string =>
  [
    `npx quorate ${command} ${shellQuote(pageName)}`,
    ...needed.map(({ flag }) => `${flag} FILE`),
  ].join(" ");

/** Shows the scenario file. The command line reads the stored run from the link `run-file`. */
export function renderInputsPanel(inputs: RecordedInputs = {}): Markup | undefined {
  const { file, runFile, needed = [] } = inputs;
  if (file === undefined && runFile === undefined) return undefined;
  const name = file?.name.replace(/^.*[/\\]/s, "");
  return renderDisclosure("inputs", "Inputs", "What is needed to repeat this run?", [
    runFile !== undefined &&
      markup`<p class="lede"><code>${formatReportCommand("replay", inputs)}</code> repeats this run in any directory. <code>trace</code>${inputs.isShrunk ? markup` and <code>film</code>` : markup`, <code>film</code> and <code>shrink</code>`} also accept this page.</p>`,
    needed.map(
      (each) =>
        markup`<p class="note" style="overflow-wrap:anywhere">This page does not contain <code>${each.name}</code> (SHA-256 ${each.sha256}). A replay needs your copy of it as <code>${each.flag} FILE</code>.</p>`,
    ),
    file &&
      markup`<h3 class="sub">${name}</h3><pre style="white-space:pre-wrap;overflow-wrap:anywhere"><code>${file.text}</code></pre>`,
    markup`<p class="note">${file && markup`<a class="button" download="${name}" href="${toDataUrl(file.text)}">Save the scenario file</a> `}${runFile !== undefined && markup`<a class="button" id="run-file" download="config.json" href="${toDataUrl(runFile)}">Save config.json</a>`}</p>`,
  ]);
}
