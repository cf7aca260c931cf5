/** Saves a chart as a standalone SVG, PNG or CSV file. */

import { wrapText } from "../drawing/text-fit.ts";
import { type CsvCell, formatCsvRow } from "../text/csv.ts";
import { appendSvg, saveFile, selectAll, setAttributes } from "./dom.ts";

interface ChartExport {
  /** Distinguishes the chart from the others of its case. */
  readonly name: string;
  readonly title: string;
  readonly svg: SVGSVGElement;
  readonly data: readonly (readonly CsvCell[])[];
  /** The entries of a legend outside the SVG. */
  readonly keys?: readonly { readonly text: string; readonly fill: string }[];
}

const styleNames =
  "fill fill-opacity stroke stroke-width stroke-opacity stroke-dasharray stroke-linecap opacity paint-order";
const fontNames = "font-family font-size font-weight text-anchor";
const margin = 16;

/** Slide and vector editors do not support CSS variables, so each shape gets its computed style. */
function copyWithStyles(source: Element): Element {
  const copy = source.cloneNode(true) as Element;
  const originals = [source, ...selectAll("*", source)];
  for (const [index, shape] of [copy, ...selectAll("*", copy)].entries()) {
    const style = getComputedStyle(originals[index]!);
    const names = shape.matches("text,tspan") ? `${styleNames} ${fontNames}` : styleNames;
    for (const name of ["style", "class", "data-tip"]) shape.removeAttribute(name);
    for (const name of names.split(" "))
      shape.setAttribute(name, style.getPropertyValue(name).replace(/url\("(.*)"\)/, "url($1)"));
  }
  return copy;
}

const readCaseName = (svg: Element): string | undefined =>
  svg
    .closest(".pane,.case")
    ?.querySelector(".pane-heading h3,.case-heading h2")
    ?.textContent.trim();

/** Names a file after the page's subject, the case and the chart, as in `lost-seed-1-postgres-timeline`. */
function nameFile({ svg, name }: ChartExport): string {
  const subject = document
    .querySelector(".topline b")
    ?.textContent.replace(/^.*[/\\]|\.(ya?ml|json)\b/g, "");
  // File systems limit a name to 255 bytes.
  const parts = [subject, readCaseName(svg), name].map((text = "") =>
    (text.match(/[\p{L}\p{N}]+/gu) ?? []).join("-").slice(0, 60),
  );
  return parts.filter(Boolean).join("-");
}

/** A picture leaves its page, so it names its case and says what was simulated. */
function describeSource(svg: Element): readonly string[] {
  const caseName = readCaseName(svg);
  const setup = document.querySelector(".simulated")?.textContent ?? "Simulated by Quorate";
  return [...(caseName ? [`Case: ${caseName}`] : []), setup];
}

function serializeSvg({ svg, title, keys = [] }: ChartExport): string {
  const { width, height } = svg.viewBox.baseVal;
  const { backgroundColor, color, fontFamily } = getComputedStyle(document.body);
  const source = describeSource(svg).map((text) => ({ text, fill: color, weight: 400 }));
  const lines = [{ text: title, fill: color }, ...source, ...keys].flatMap(({ text, ...look }) =>
    wrapText(text, width, { size: 14, style: "bold" }).map((line) => ({
      line,
      weight: 600,
      ...look,
    })),
  );
  const top = margin + 18 * lines.length + 8;
  const size = { width: width + 2 * margin, height: top + height + margin };
  const file = document.createElementNS(svg.namespaceURI, "svg");
  setAttributes(file, { ...size, viewBox: `0 0 ${size.width} ${size.height}` });
  appendSvg(file, "rect", { ...size, fill: backgroundColor });
  const font = { "font-family": fontFamily, "font-size": 14 };
  for (const [index, { line, fill, weight }] of lines.entries())
    appendSvg(file, "text", {
      ...font,
      "font-weight": weight,
      fill,
      x: margin,
      y: margin + 12 + 18 * index,
    }).append(line);
  file.append(...[...selectAll("#diagonal"), svg].map(copyWithStyles));
  setAttributes(file.lastElementChild!, { x: margin, y: top, overflow: "visible" });
  return new XMLSerializer().serializeToString(file);
}

async function rasterize(chart: ChartExport): Promise<Blob> {
  const image = new Image();
  // The content security policy allows only data: images.
  image.src = `data:image/svg+xml,${encodeURIComponent(serializeSvg(chart))}`;
  await image.decode();
  const canvas = new OffscreenCanvas(2 * image.width, 2 * image.height);
  canvas.getContext("2d")!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

const formats: Record<string, (chart: ChartExport) => Blob | Promise<Blob>> = {
  SVG: (chart) => new Blob([serializeSvg(chart)], { type: "image/svg+xml" }),
  PNG: rasterize,
  // Without a byte order mark, Excel misreads "µs".
  CSV: ({ data }) => new Blob(["\ufeff", data.map(formatCsvRow).join("")], { type: "text/csv" }),
};

export const createButton = (textContent: string, title: string, onclick: () => unknown) =>
  Object.assign(document.createElement("button"), {
    type: "button",
    textContent,
    title,
    ariaLabel: title,
    onclick,
  });

/** Creates the bar below a chart, with a hint and the export buttons. */
export function createToolbar(getChart: () => ChartExport, hint = ""): HTMLElement {
  const toolbar = Object.assign(document.createElement("div"), { className: "tools" });
  const buttons = Object.entries(formats).map(([format, encode]) =>
    createButton(format, `Save as ${format}`, async () => {
      const chart = getChart();
      saveFile(`${nameFile(chart)}.${format.toLowerCase()}`, await encode(chart));
    }),
  );
  toolbar.append(Object.assign(document.createElement("span"), { textContent: hint }), ...buttons);
  return toolbar;
}
