/**
 * A correct single-machine server for item and range requests, with optional throttling. It is used
 * to test clients, histories and query checkers.
 */

import { type SystemUnderTest, underTest } from "../../../properties/contracts/system-checks.ts";
import { computeCapacityMetrics } from "../../../properties/metrics/capacity-metrics.ts";
import type { Address, Role } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { readUnits } from "../../../sim/parts/items/capacity-units.ts";
import { emptyStore, type ItemStore, readStorePage } from "../../../sim/parts/items/item-store.ts";
import { executeMeteredRequest } from "../../../sim/parts/items/metered-request.ts";
import { describeOperation } from "../../../sim/parts/requests/describe.ts";
import type { Request, Response } from "../../../sim/parts/requests/operation.ts";

interface State extends ItemStore {
  /** The second in which requests are currently being counted. */
  second: number;
  asked: number;
  readonly setup: Setup;
}

interface Setup {
  /** Maximum number of items per page. */
  readonly pageItems: number;
  /** Requests above this rate per second are throttled. */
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
  if (request.kind !== "query" && request.kind !== "scan")
    return executeMeteredRequest(state, request);
  const page = readStorePage(state, request, state.setup.pageItems);
  const bytes = page.items.reduce((sum, item) => sum + item.bytes, 0);
  const units = readUnits(bytes, request.consistency === "strong" ? "strong" : "eventual");
  return { kind: "done", request: id, value: undefined, version: state.writes, units, page };
}

/** The machine is placed in the first zone. */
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
    recorders: () => [{ measures: computeCapacityMetrics }],
  });
}
