/**
 * One machine that answers every request for items and ranges, rightly, and throttles on demand: what
 * clients, histories and judges of queries are tried on.
 */

import { capacityFigures } from "../../../properties/metrics/capacity-figures.ts";
import { type SystemUnderTest, underTest } from "../../../properties/system-checks.ts";
import { describeOperation } from "../../../sim/client/describe.ts";
import type { Request, Response } from "../../../sim/client/operation.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { readUnits } from "../../../sim/parts/capacity-units.ts";
import { emptyStore, type ItemStore, pageOf } from "../../../sim/parts/item-store.ts";
import { meteredAnswer } from "../../../sim/parts/metered-answer.ts";

interface State extends ItemStore {
  /** Requests of the current second. */
  second: number;
  asked: number;
  readonly setup: Setup;
}

interface Setup {
  /** Items on a page, at most. */
  readonly pageItems: number;
  /** Requests a second; what is over is throttled. */
  readonly perSecond: number;
}

const server: Role<State, Request | Response, never, Setup> = {
  name: "table-server",
  describe: describeOperation,
  start: (_self, setup) => ({ ...emptyStore(), second: 0, asked: 0, setup }),
  handle(state, event, effects) {
    if (event.kind !== "message" || !("key" in event.message)) return;
    const second = Math.floor(event.at / 1_000_000);
    state.asked = second === state.second ? state.asked + 1 : 1;
    state.second = second;
    effects.send(event.from, answer(state, event.message));
  },
};

function answer(state: State, request: Request): Response {
  const { request: id } = request;
  if (state.asked > state.setup.perSecond) {
    const throttle = {
      exception: "ThrottlingException",
      reason: "TableWriteKeyRangeThroughputExceeded",
      resource: request.table ?? "table",
    } as const;
    return { kind: "rejected", request: id, reason: "throttled", throttle };
  }
  if (request.kind !== "query" && request.kind !== "scan") return meteredAnswer(state, request);
  const page = pageOf(state, request, state.setup.pageItems);
  const bytes = page.items.reduce((sum, item) => sum + item.bytes, 0);
  const units = readUnits(bytes, request.consistency === "strong" ? "strong" : "eventual");
  return { kind: "done", request: id, value: undefined, version: state.writes, units, page };
}

/** The machine stands in the first zone. */
export function tableServer(setup: Partial<Setup> = {}): SystemUnderTest {
  const system: System = {
    name: "table-server",
    settings: [],
    with: () => system,
    deploy: ({ zones }) => ({
      machines: [{ name: "server", zone: zones[0]!.name }],
      placements: [
        place({
          address: "server" as Address,
          machine: "server",
          role: server,
          setup: { pageItems: 3, perSecond: Number.POSITIVE_INFINITY, ...setup },
        }),
      ],
      entry: Object.fromEntries(zones.map(({ name }) => [name, "server" as Address])),
    }),
  };
  return underTest(system, {
    invariants: [],
    recorders: () => [{ measures: capacityFigures }],
  });
}
