/** Turns the requests in a view into bins, or into one shape each if there are few. */

import { type UnservedKind, unservedWords } from "../../sim/client/unserved.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import { computeQuantiles } from "../statistics/quantile.ts";
import type { Chart, LaneRow, RequestRow, Row, Series, SeriesRow, Span } from "./chart.ts";
import { type RequestTable, requestFlags } from "./request-table.ts";
import { defaultRowHeight, findIndexAt } from "./series-row.ts";
import { listMultiples, roundDuration } from "./ticks.ts";

const unservedTones: Readonly<Record<UnservedKind, string>> = {
  throttled: "throttled",
  failed: "unknown-ink",
  aborted: "unknown",
  rejected: "b4",
  unprocessed: "b2",
  waiting: "soft",
  abandoned: "faint",
};

/** In stacking order. A request belongs to the last outcome whose flag it has. */
const outcomes = [
  { name: "served", tone: "ok-fill", flag: 0 },
  { name: "slow", tone: "ok", flag: requestFlags.slow },
  { name: "stale", tone: "stale", flag: requestFlags.stale },
  { name: "lost", tone: "failed", flag: requestFlags.lost },
  ...Object.entries(unservedTones).map(([kind, tone]) => ({
    name: unservedWords[kind as UnservedKind],
    tone,
    flag: requestFlags[kind as UnservedKind],
  })),
] as const;

function classify(flags: number): number {
  let index = outcomes.length - 1;
  while (index > 0 && (flags & outcomes[index]!.flag) === 0) index -= 1;
  return index;
}

const describeOutcome = (index: number, { slowLatency }: RequestTable): string =>
  outcomes[index]!.flag === requestFlags.slow
    ? `slow (over ${lengthText(slowLatency)})`
    : outcomes[index]!.name;

export type RequestFilter = Pick<RequestRow, "access" | "requestClass" | "clients">;

/** Returns the indexes of the row's requests that start in the span. */
export function selectRequests(
  { access, requestClass, clients }: RequestFilter,
  table: RequestTable,
  span: Span,
): number[] {
  const isIncluded = table.clients.map((name) => clients?.includes(name) ?? true);
  const selected: number[] = [];
  const last = findIndexAt(table.start, span.until - 0.5);
  for (let index = findIndexAt(table.start, span.from - 0.5) + 1; index <= last; index++) {
    if (requestClass !== undefined && table.requestClass[index] !== requestClass) continue;
    const kind = table.flags[index]! & requestFlags.write ? "write" : "read";
    if (isIncluded[table.client[index]!] && (access ?? kind) === kind) selected.push(index);
  }
  return selected;
}

/**
 * Bins also end where an outage or a band does, so that no bar covers an outage and no effect
 * precedes its fault. Other bins have similar widths, because a narrow one's rate would be noise.
 */
export function listBinEdges(row: RequestRow, chart: Chart, count: number): number[] {
  const { span, bands = [], rows } = chart;
  const width = roundDuration((span.until - span.from) / count);
  const edges = [span.from, span.until];
  const add = (...times: number[]) =>
    edges.push(
      ...times.filter(
        (time) =>
          time > span.from &&
          time < span.until &&
          edges.every((edge) => Math.abs(edge - time) >= width / 2),
      ),
    );
  const listOutages = ({ brackets = [] }: Row) =>
    row.kind === "outcomes" ? brackets.filter(({ from, until }) => until - from > width / 10) : [];
  // The row's last request before an outage can be served at its very start.
  for (const { from, until } of listOutages(row)) add(from + 1, until);
  // This row can resume just before another's outage ends, and its backlog would fill that bin.
  for (const { from, until } of rows.flatMap(listOutages))
    add(from + 1, until - Math.min(until - from, width) / 20);
  const bandEdges = [...bands.map(({ from }) => from), ...bands.map(({ until }) => until)];
  for (const time of [...bandEdges, ...listMultiples(span, width)]) add(time);
  return edges.sort((a, b) => a - b);
}

const getLatency = ({ start, end }: RequestTable, index: number): number =>
  end[index]! - start[index]!;

/** Above this number, only the slowest request of each outcome in each bin is a point. */
const maxShapes = 500;

function buildLatencySeries(
  table: RequestTable,
  bins: readonly number[][],
  times: readonly number[],
): Series[] {
  const isSampled = bins.reduce((count, bin) => count + bin.length, 0) > maxShapes;
  const points = outcomes.map((): number[] => []);
  const served = bins.map((bin) => {
    const slowest: number[] = [];
    const latencies: number[] = [];
    for (const index of bin) {
      const [flags, latency] = [table.flags[index]!, getLatency(table, index)];
      const outcome = classify(flags);
      if (!(flags & (requestFlags.failed | requestFlags.throttled))) latencies.push(latency);
      if (!isSampled) points[outcome]!.push(index);
      else if (latency >= getLatency(table, slowest[outcome] ?? index)) slowest[outcome] = index;
    }
    for (const index of Object.values(slowest)) points[classify(table.flags[index]!)]!.push(index);
    return computeQuantiles(latencies);
  });
  const buildQuantile = (name: string, tone: string, key: "p50" | "p99"): Series => {
    const values = served.map((bin) => bin?.[key] ?? null);
    return { name, tone, style: "step", times, values: [...values, null] };
  };
  const dots = points.map(
    (indexes, outcome): Series => ({
      name: describeOutcome(outcome, table),
      tone: outcomes[outcome]!.tone,
      style: "points",
      times: indexes.map((index) => table.start[index]!),
      values: indexes.map((index) => getLatency(table, index)),
      ops: indexes.map((index) => table.id[index]!),
    }),
  );
  if (served.every((bin) => (bin?.count ?? 0) < 5)) return dots;
  return [...dots, buildQuantile("p99", "faint", "p99"), buildQuantile("median", "ink", "p50")];
}

/**
 * Served requests count when they complete, so that an outage leaves a gap. The others can end long
 * after the workload, so they count when they were sent, or when a fault found them in flight.
 */
function findOutcomeBin(
  table: RequestTable,
  index: number,
  edges: readonly number[],
  faults: readonly Span[],
): number {
  const [start, end] = [table.start[index]!, table.end[index]!];
  if (!(table.flags[index]! & (requestFlags.failed | requestFlags.throttled)))
    return findIndexAt(edges, end);
  const overlapping = faults.filter(({ from, until }) => from <= end && start < until);
  if (overlapping.length === 0) return findIndexAt(edges, start);
  const from = Math.min(...overlapping.map((each) => each.from));
  const bin = findIndexAt(edges, Math.max(start, from));
  // A bin can end just after the fault's start, and an effect must not appear to precede its fault.
  return bin < edges.length - 2 && edges[bin]! + edges[bin + 1]! < 2 * from ? bin + 1 : bin;
}

/** Latencies are binned by a request's start. */
export function binRequests(
  row: RequestRow,
  table: RequestTable,
  edges: readonly number[],
  faults: readonly Span[] = [],
): SeriesRow {
  const bins = edges.slice(1).map((): number[] => []);
  for (const index of selectRequests(row, table, { from: 0, until: edges.at(-1)! })) {
    const bin =
      row.kind === "latency"
        ? findIndexAt(edges, table.start[index]!)
        : findOutcomeBin(table, index, edges, faults);
    bins[bin]?.push(index);
  }
  if (row.kind === "latency") {
    const series = buildLatencySeries(table, bins, edges);
    return { ...row, kind: "series", unit: "µs", isLogarithmic: true, series };
  }
  const counts = outcomes.map(() => bins.map(() => 0));
  for (const [column, bin] of bins.entries())
    for (const index of bin) counts[classify(table.flags[index]!)]![column]! += 1;
  const series = counts.flatMap((each, outcome): Series[] => {
    if (!each.some(Boolean)) return [];
    const rates = each.map((count, bin) => (count * 1e6) / (edges[bin + 1]! - edges[bin]!));
    const [name, { tone }] = [describeOutcome(outcome, table), outcomes[outcome]!];
    return [{ name, tone, style: "area", times: edges, values: [...rates, null] }];
  });
  return { ...row, kind: "series", unit: "/s", series };
}

/** Nearly empty bins show only noise. */
const requestsPerBin = 12;
/** A view in which at most this many requests start shows each as a bar. */
const maxStarts = 60;

export function resolveRequestRow(
  row: RequestRow,
  table: RequestTable | undefined,
  chart: Chart,
  width: number,
): SeriesRow | LaneRow {
  const { span } = chart;
  if (table === undefined)
    return { ...row, kind: "lane", intervals: [], note: "The page has no request data." };
  const count = selectRequests(row, table, span).length;
  const inProgress =
    row.kind === "outcomes" &&
    count <= maxStarts &&
    selectRequests(row, table, { from: 0, until: span.until }).filter(
      (index) => table.end[index]! >= span.from,
    );
  if (!inProgress || inProgress.length > maxShapes) {
    const binCount = Math.min(width / 5, Math.max(30, count / requestsPerBin));
    return binRequests(row, table, listBinEdges(row, chart, binCount), chart.bands);
  }
  const intervals = inProgress.map((index) => {
    const [op, outcome] = [table.id[index]!, classify(table.flags[index]!)];
    const [from, until] = [table.start[index]!, table.end[index]!];
    const [legend, { tone }] = [describeOutcome(outcome, table), outcomes[outcome]!];
    const detail = `Request r${op} of ${table.clients[table.client[index]!]}: ${legend}`;
    return { from, until, op, tone, legend, detail, label: `r${op}` };
  });
  const note = ["one bar for each request", row.note].filter(Boolean).join(" · ");
  return { height: defaultRowHeight, ...row, kind: "lane", isPacked: true, note, intervals };
}
