/** Measures what the clients on each side of a network partition were served. */

import type { History } from "../../sim/client/history.ts";
import { Gaps, getLength, maxSilence, selectConnected } from "../../sim/client/outage.ts";
import type { Attempt } from "../../sim/client/outage-attempts.ts";
import { minOutage } from "../../sim/client/outage-attempts.ts";
import { classifyFailure, isServed, mayWrite } from "../../sim/client/request-classes.ts";
import { overlaps, type Period } from "../history-analysis/periods.ts";
import { listOutages } from "../metrics/outage-list.ts";
import { joinRelapses, toPartial } from "../metrics/outages.ts";
import type { NetworkSide } from "../results/client-impact.ts";
import type { Measures } from "../results/measure.ts";
import type { SideFacts } from "../results/table-facts.ts";
import {
  createUnsupportedTest,
  findLatency,
  listDividedSides,
  locateSide,
  type Side,
  selectSideRequests,
} from "./side-requests.ts";

/** Returns an entry for each side with clients. The repetitions of a network partition share theirs. */
export function summarizeSides(
  history: History,
  sides: readonly NetworkSide[],
  loadEnds: number,
): readonly SideFacts[] {
  let gaps: readonly Gaps[] | undefined;
  return listDividedSides(sides).map((side) => {
    gaps ??= [new Gaps(history, 0, loadEnds), new Gaps(history, 0, loadEnds, "read")];
    const periods = side.partitions.map(({ from, until }) => ({ from, until }));
    return {
      ...(periods.length < sides[0]!.partitions.length && { periods }),
      ...summarizeSide(history, side, gaps),
    };
  });
}

function summarizeSide(history: History, side: Side, gaps: readonly Gaps[]): SideFacts {
  const { partitions } = side;
  const { requests, read, written } = selectSideRequests(history, side);
  const { position } = partitions[0]!;
  const rolledBack = written.served.filter(({ last }) =>
    history.scopes?.rolledBack?.has(last.request),
  ).length;
  const sent = requests.filter(({ invoked }) =>
    partitions.some(({ from, until }) => from <= invoked && invoked < until),
  );
  const servedAfterHeal =
    sent.filter(({ last }) => isServed(last)).length - read.served.length - written.served.length;
  const throttledWrites = sent.filter(
    ({ last }) => mayWrite(last) && classifyFailure(last)?.cause === "throttled",
  ).length;
  const isUnsupported = createUnsupportedTest(history);
  const count = (during: typeof read, isWrite: boolean) => {
    const unsupported = sent.filter(
      ({ last }) => mayWrite(last) === isWrite && isUnsupported(last),
    ).length;
    return {
      sent: during.served.length + during.unserved.length - unsupported,
      served: during.served.length,
      ...(unsupported > 0 && { unsupported }),
    };
  };
  return {
    position,
    places: locateSide(history, side),
    reads: count(read, false),
    writes: count(written, true),
    ...(servedAfterHeal > 0 && { servedAfterHeal }),
    ...(throttledWrites > 0 && { throttledWrites }),
    ...(rolledBack > 0 && { rolledBack }),
    ...(written.served.length > 0 && { writeLatency: findLatency(written.served, 0.5) }),
    ...summarizeOutages(
      gaps.map((each) => findSideOutages(history, side, each)),
      partitions,
    ),
  };
}

function findSideOutages(history: History, side: Side, gaps: Gaps) {
  const clients = new Set(side.clients);
  const isOwn = ({ operation }: Attempt) => clients.has(operation.process);
  const isConnected =
    side.partitions[0]!.position === "majority" ? selectConnected(history) : undefined;
  const outages = gaps.findOutages((all) => all.some(isOwn) && isConnected?.(all) !== false);
  const listed = listOutages(history, gaps, outages)
    .map(toPartial)
    .filter((outage) => side.partitions.some((each) => overlaps(each, outage)));
  return { ...outages, listed, attempts: gaps.attempts.filter((it) => it.isWaiting && isOwn(it)) };
}

type SideOutages = ReturnType<typeof findSideOutages>;

/** @param byAccess the outages of writes, and then those of reads */
function summarizeOutages(
  byAccess: readonly SideOutages[],
  partitions: readonly Period[],
): Pick<SideFacts, "outage" | "outageCount" | "possibleOutage" | "isAvailable"> {
  const listed = joinRelapses(byAccess[0]!.listed);
  const outageCount = listed.filter((one) => listed.find((it) => overlaps(it, one)) === one).length;
  const results = partitions.flatMap((partition) =>
    byAccess
      .filter(({ attempts }) => attempts.length > 0)
      .map((outages) => isServedAtHealing(outages, partition)),
  );
  const isDecided = results.includes(false) || (results.length > 0 && results.every(Boolean));
  const possible = byAccess[0]!.troubles
    .filter((trouble) => partitions.some((each) => overlaps(each, trouble)))
    .reduce((max, { extent }) => Math.max(max, getLength(extent)), 0);
  return {
    ...(!listed[0] &&
      possible >= minOutage && { possibleOutage: Number.isFinite(possible) ? possible : null }),
    ...(listed[0] && { outage: listed[0] }),
    ...(outageCount > 1 && { outageCount }),
    ...(isDecided && { isAvailable: !results.includes(false) }),
  };
}

/** False if an outage continued until the healing, and undefined if only its upper bound did. */
function isServedAtHealing(
  { stalls, troubles, listed, attempts }: SideOutages,
  { from, until: healedAt }: Period,
): boolean | undefined {
  const lastServed = attempts.findLast((it) => it.isSuccess && it.until < healedAt)?.from ?? -1;
  const isOpen = (start: number, end: number) => start <= healedAt - minOutage && end >= healedAt;
  const isDown = stalls.some(
    (stall) =>
      isOpen(stall.from, stall.gap.until) &&
      getLength(stall) >= minOutage &&
      // Rarely used keys can lack a success long after they have recovered.
      (stall.until + maxSilence >= healedAt || lastServed < stall.from) &&
      listed.some((outage) => overlaps(outage, stall)),
  );
  if (isDown) return false;
  const mayBeDown = troubles.some(
    (each) => isOpen(each.from, each.extent.until) && each.attempts.some((it) => it.isWaiting),
  );
  return lastServed >= from && !mayBeDown ? true : undefined;
}

/** Reports shares such as `minorityWritesServed`, for the sides that sent such requests. */
export function measureSides(sides: readonly SideFacts[]): Measures {
  const metrics = (["majority", "minority"] as const).flatMap((position) =>
    (["writes", "reads"] as const).flatMap((kind) => {
      const counts = sides.filter((side) => side.position === position).map((side) => side[kind]);
      const sum = (field: "sent" | "served" | "unsupported") =>
        counts.reduce((total, each) => total + (each[field] ?? 0), 0);
      const sent = sum("sent") + sum("unsupported");
      const name = `${position}${kind === "writes" ? "Writes" : "Reads"}Served`;
      return sent === 0 ? [] : [[name, { value: sum("served") / sent, unit: "share" }]];
    }),
  );
  return Object.fromEntries(metrics);
}
