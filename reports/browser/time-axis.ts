/** The horizontal axis of a report's time charts. Times are in virtual microseconds. */

/** The edges of the plot and the width of the chart, in SVG units. All charts of a page share them. */
export const [left, right, width] = document
  .querySelector("main")!
  .dataset.plot!.split(" ")
  .map(Number) as [number, number, number];

export type TimeRange = readonly [from: number, until: number];

export const readTimeRange = (chart: SVGSVGElement): TimeRange => [
  Number(chart.dataset.from),
  Number(chart.dataset.until),
];

export const timeToX = ([from, until]: TimeRange, time: number): number =>
  left + ((time - from) / (until - from)) * (right - left);

export const xToTime = ([from, until]: TimeRange, x: number): number =>
  from + ((x - left) / (right - left)) * (until - from);

export function readPointerX(chart: SVGSVGElement, event: MouseEvent): number {
  const box = chart.getBoundingClientRect();
  return ((event.clientX - box.left) / box.width) * width;
}

export const findFocusedChart = (): SVGSVGElement | null | undefined =>
  document.activeElement?.closest<SVGSVGElement>(".case svg.over-time");
