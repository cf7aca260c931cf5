/**
 * Tests databases that have no per-item write order, so their responses carry no log position.
 * Without positions, a correct history must never fail, and one that is incorrect in every order of
 * its writes must never pass. With positions, the same histories are decided.
 */

import test from "ava";
import type { History, Operation } from "../../../sim/client/history.ts";
import { createStreams, type RandomStream } from "../../../sim/kernel/random/random.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { type HistoryCheck, runCheck } from "../../contracts/property.ts";
import { computeStaleness } from "../../metrics/staleness/curves.ts";
import { computeStalenessMetrics } from "../../metrics/staleness/staleness-metrics.ts";
import { linearizable } from "./linearizable.ts";
import { logOrderIsLinearizable } from "./log-order-is-linearizable.ts";
import { causalReads, neverBackInTime, writesKeepSessionOrder } from "./never-back-in-time.ts";
import { noStaleReads } from "./no-stale-reads.ts";

const judges: readonly HistoryCheck[] = [
  linearizable,
  logOrderIsLinearizable,
  noStaleReads,
  neverBackInTime("strong"),
  neverBackInTime("eventual"),
  causalReads("eventual"),
  writesKeepSessionOrder,
];

/**
 * Draws a history of one item, in which each request takes effect between its invocation and its
 * response.
 */
function drawHistory(random: RandomStream, isStale: boolean): History {
  const asked = Array.from({ length: 12 }, (_, index) => {
    const invoked = random.below(60);
    const completed = invoked + 1 + random.below(12);
    const kind = (["get", "get", "put", "put", "delete"] as const)[random.below(5)]!;
    return { index, kind, invoked, completed, point: invoked + random.below(completed - invoked) };
  });
  const versions: (number | undefined)[] = [undefined];
  const operations = asked
    .toSorted((one, other) => one.point - other.point || one.index - other.index)
    .map(({ index, kind, invoked, completed }): Operation => {
      const isOpen = kind !== "get" && random.below(6) === 0;
      const removes = kind === "delete";
      const changes = kind === "put" || (removes && versions.at(-1) !== undefined);
      if (changes) versions.push(removes ? undefined : index);
      // A lagging replica returns any earlier version of the item.
      const behind = kind === "get" && isStale ? random.below(versions.length) : 0;
      const version = versions.length - 1 - behind;
      const result = versions[version];
      return {
        ...{ request: index as RequestId, client: index % 3, process: `client-${index % 3}` },
        ...{ kind, key: "k", argument: kind === "put" ? index : undefined, condition: undefined },
        ...{ attempt: 0, retryOf: undefined, phase: "load", units: 0, error: undefined },
        consistency: kind === "get" ? "eventual" : undefined,
        invoked: invoked as SimTime,
        completed: isOpen ? undefined : (completed as SimTime),
        outcome: isOpen ? "info" : "ok",
        result: isOpen ? undefined : result,
        version: isOpen || (kind === "get" && result === undefined) ? 0 : version,
        ...(changes ? { position: version } : {}),
      };
    });
  return { operations: operations.toSorted((one, other) => one.invoked - other.invoked) };
}

const withoutPositions = ({ operations }: History): History => ({
  operations: operations.map(({ position: _, ...operation }) => ({
    ...operation,
    version: operation.outcome === "ok" ? undefined : 0,
  })),
});

const strongly = ({ operations }: History): History => ({
  operations: operations.map((operation) =>
    operation.kind === "get" ? { ...operation, consistency: "strong" } : operation,
  ),
});

/** Tries every order of the writes that respects real time. */
function hasFreshOrder({ operations }: History, order: readonly Operation[] = []): boolean {
  const isBefore = (one: Operation, other: Operation) =>
    (one.completed ?? Infinity) < other.invoked;
  const rest = operations.filter((each) => each.kind !== "get" && !order.includes(each));
  if (rest.length > 0)
    return rest.some(
      (next) =>
        !rest.some((each) => isBefore(each, next)) &&
        hasFreshOrder({ operations }, [...order, next]),
    );
  return operations
    .filter(({ kind }) => kind === "get")
    .every((read) =>
      [undefined, ...order]
        .slice(order.findLastIndex((write) => isBefore(write, read)) + 1)
        .some((write) => write?.argument === read.result && !(write && isBefore(read, write))),
    );
}

test("a correct history without positions fails no check [slow]", (t) => {
  const random = createStreams(1)("right");
  for (let round = 0; round < 1_000; round += 1) {
    const right = drawHistory(random, false);
    for (const history of [right, strongly(right)]) {
      for (const evaluate of judges) {
        const { reason, verdict } = runCheck(evaluate, history);
        t.not(verdict, "broken", `${round}, with positions: ${evaluate.name}: ${reason}`);
        const blind = runCheck(evaluate, withoutPositions(history));
        t.not(blind.verdict, "broken", `${round}: ${evaluate.name}: ${blind.reason}`);
      }
    }
  }
});

test("a history that fails with positions never passes without them, and values expose some failures", (t) => {
  const random = createStreams(2)("stale");
  const count = { broken: 0, told: 0 };
  for (let round = 0; round < 1_000; round += 1) {
    const stale = drawHistory(random, true);
    for (const evaluate of judges) {
      if (runCheck(evaluate, stale).verdict !== "broken") continue;
      const { verdict, reason } = runCheck(evaluate, withoutPositions(stale));
      // Without positions, another order of overlapping writes is as valid as the drawn one.
      const isExplained = evaluate === noStaleReads && verdict === "holds" && hasFreshOrder(stale);
      t.true(verdict !== "holds" || isExplained, `${round}: ${evaluate.name}: ${reason}`);
      if (evaluate !== noStaleReads) continue;
      count.broken += 1;
      if (verdict === "broken") count.told += 1;
    }
  }
  t.true(count.broken > 300 && count.told > count.broken / 3, JSON.stringify(count));
});

test("staleness metrics are omitted if reads cannot be traced to writes", (t) => {
  const { operations } = withoutPositions(drawHistory(createStreams(3)("figures"), true));
  t.deepEqual(computeStalenessMetrics(operations), {});
  t.deepEqual(computeStaleness({ operations }).curves, []);
});
