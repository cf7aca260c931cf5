/** Lets the reader of a sweep's page select a seed, in the grid or in the form, and shows the command that replays it. */

import { onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { enableCopyButtons, getById, readJson, setAttributes } from "./dom.ts";

/**
 * The details of one grid cell. `seed` is the first seed with the cell's result, `count` is the
 * number of runs with that result, and `runs` is the cell's total. `failed` holds indexes into
 * `failures`, and `page` is the URL of a report.
 */
type CellDetails = readonly [
  seed: number,
  count: number,
  runs: number,
  failed: readonly number[],
  page?: string,
];

interface SweepData {
  readonly scenarios: readonly {
    readonly name: string;
    /** One letter per cell. Each letter is a key of `resultsByLetter`. */
    readonly cells: string;
    /**
     * Details by cell index. A cell has no entry if it was not run, or if all its seeds passed and
     * it has no stored report.
     */
    readonly more: Readonly<Record<number, CellDetails>>;
    /** The replay command, before and after the seed. */
    readonly replay: readonly [string, string];
  }[];
  /** The name of each kind of failure. */
  readonly failures: readonly string[];
  readonly seeds: readonly [first: number, last: number];
  /** Seeds per cell. */
  readonly per: number;
  /** The layout of the grid, in SVG units. */
  readonly place: {
    readonly left: number;
    readonly step: number;
    readonly columns: number;
    readonly tops: readonly number[];
  };
}

interface CellPosition {
  readonly scenario: number;
  readonly index: number;
}

const resultsByLetter = {
  h: { name: "holds", symbol: "✔ ", text: "every check passed" },
  b: { name: "broken", symbol: "✖ ", text: "failed" },
  u: { name: "unknown", symbol: "? ", text: "had an unknown result" },
  c: { name: "crash", symbol: "✖ ", text: "threw an exception" },
  "-": { name: "none", symbol: "", text: "not run" },
} as const;

const data = readJson<SweepData>("sweep");
const { scenarios, failures, per: seedsPerCell } = data;
const [firstSeed, lastSeed] = data.seeds;
const { left, step: cellPitch, columns, tops: scenarioTops } = data.place;
const grid = getById<SVGSVGElement>("grid");
const form = getById<HTMLFormElement>("choice");
const scenarioField = form.elements.namedItem("scenario") as HTMLSelectElement;
const seedField = form.elements.namedItem("seed") as HTMLInputElement;
let selected: CellPosition = { scenario: 0, index: 0 };

const readResult = ({ scenario, index }: CellPosition) =>
  resultsByLetter[scenarios[scenario]!.cells[index] as keyof typeof resultsByLetter];

function describeCell(position: CellPosition) {
  const first = firstSeed + position.index * seedsPerCell;
  const last = Math.min(lastSeed, first + seedsPerCell - 1);
  const seedCount = last - first + 1;
  const details = scenarios[position.scenario]!.more[position.index];
  const [seed, count, runs, failed, page] = details ?? [first, seedCount, seedCount, []];
  const { name, text } = readResult(position);
  const reason = failed.length === 0 ? "" : `: ${failed.map((each) => failures[each]).join("; ")}`;
  const seedOutcome = name === "holds" ? `holds: ${text}` : text + reason;
  if (first === last) return { seed, page, text: `seed ${seed} ${seedOutcome}` };
  const outcome =
    name === "holds" || name === "none"
      ? text
      : `${count} of ${runs} ${text}; the first is ${seed}${reason}`;
  return { seed, page, text: `seeds ${first} to ${last}: ${outcome}` };
}

function select(position: CellPosition, updatesUrl: boolean): void {
  selected = position;
  const { scenario, index } = position;
  const { seed, text, page } = describeCell(position);
  const { name, replay } = scenarios[scenario]!;
  const result = readResult(position);
  setAttributes(getById("ring"), {
    x: left + (index % columns) * cellPitch - 1.5,
    y: scenarioTops[scenario]! + Math.floor(index / columns) * cellPitch - 0.75,
    visibility: "visible",
  });
  scenarioField.value = String(scenario);
  // The first digits of a seed can be another seed, or none of this sweep.
  if (document.activeElement !== seedField) seedField.value = String(seed);
  getById("said").className = result.name;
  getById("said").textContent = result.symbol + (scenarios.length > 1 ? `${name}, ` : "") + text;
  getById("replay").textContent = replay[0] + seed + replay[1];
  getById("page").hidden = !page;
  if (page) getById<HTMLAnchorElement>("page").href = page;
  if (updatesUrl)
    updateAddress({ scenario: scenarios.length > 1 ? name : undefined, seed }, { anchor: "" });
}

const findCellIndex = (seed: number): number =>
  Math.floor((Math.min(lastSeed, Math.max(firstSeed, seed)) - firstSeed) / seedsPerCell);

grid.addEventListener("click", (event) => {
  const box = grid.getBoundingClientRect();
  const scale = grid.viewBox.baseVal.width / box.width;
  const x = (event.clientX - box.left) * scale;
  const y = (event.clientY - box.top) * scale;
  const scenario = scenarios.findLastIndex((_, each) => scenarioTops[each]! <= y);
  if (scenario < 0 || x < left || x >= left + columns * cellPitch) return;
  const index =
    Math.floor((y - scenarioTops[scenario]!) / cellPitch) * columns +
    Math.floor((x - left) / cellPitch);
  if (index < scenarios[scenario]!.cells.length) select({ scenario, index }, true);
});

const failedCells = scenarios
  .flatMap(({ cells }, scenario) => [...cells].map((_, index) => ({ scenario, index })))
  .filter((cell) => !["holds", "none"].includes(readResult(cell).name));
const compareWithSelected = ({ scenario, index }: CellPosition): number =>
  scenario - selected.scenario || index - selected.index;

function enableJumpButton(id: string, findCell: () => CellPosition | undefined): void {
  getById(id).hidden = failedCells.length === 0;
  getById(id).addEventListener("click", () => select(findCell()!, true));
}
enableJumpButton(
  "earlier",
  () => failedCells.findLast((cell) => compareWithSelected(cell) < 0) ?? failedCells.at(-1),
);
enableJumpButton(
  "later",
  () => failedCells.find((cell) => compareWithSelected(cell) > 0) ?? failedCells[0],
);

form.hidden = false;
form.addEventListener("submit", (event) => event.preventDefault());
form.addEventListener("input", () => {
  const seed = seedField.valueAsNumber;
  if (!Number.isNaN(seed))
    select({ scenario: Number(scenarioField.value), index: findCellIndex(seed) }, true);
});
seedField.addEventListener("blur", () => {
  seedField.value = String(describeCell(selected).seed);
});
enableCopyButtons();

/** Handles #seed=211 and #scenario=leader-crash&seed=211. Returns whether the URL names a seed. */
function followLink(): boolean {
  const query = parseAddress().values;
  const scenario = Math.max(
    0,
    scenarios.findIndex(({ name }) => name === query.get("scenario")),
  );
  const seed = Number(query.get("seed"));
  if (!query.has("seed") || !Number.isSafeInteger(seed)) return false;
  select({ scenario, index: findCellIndex(seed) }, false);
  if (!parseAddress().anchor) getById("seeds").scrollIntoView({ block: "nearest" });
  return true;
}
onAddressChange(followLink);
const firstBroken = failedCells.find((cell) => readResult(cell).name !== "unknown");
if (!followLink()) select(firstBroken ?? failedCells[0] ?? selected, false);
