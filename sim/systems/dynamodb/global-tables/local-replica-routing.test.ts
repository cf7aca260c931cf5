import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import type { Get, RequestId } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { emptyPartitionMap } from "../request-path/partition-map.ts";
import { requestRouter } from "../request-path/request-router.ts";
import { createRoleHarness, routeTo } from "../request-path/role-harness.test-helper.ts";
import type { TableSpec } from "../tables.ts";
import {
  findLocalStrongReadReplica,
  findSameRegionReplica,
  skipSilentLocalReplica,
} from "./local-replica-routing.ts";
import { crossRegionTimeouts } from "./strong-tables.ts";

const read: Get = { kind: "get", request: 1 as RequestId, key: "k", consistency: "strong" };
const on = ["storage-us-a-1", "storage-eu-a-1", "storage-ap-a-1"] as Address[];
const route = routeTo("t", [0, 1], { on, leader: "storage-us-a-1" });
const start = 0 as LocalTime;

/** Creates a router in one Region of a table that is strongly consistent across three. */
function createRouter(region: string, strong: TableSpec["strong"]) {
  const table: TableSpec = {
    name: "t",
    capacity: { mode: "on-demand" },
    ...(strong && { strong }),
  };
  const config = configure(crossRegionTimeouts);
  const known = { routes: emptyPartitionMap, metadata: [], tables: new Map([["t", table]]) };
  return createRoleHarness(requestRouter, { config, region, ...known }).state;
}

test("a strongly consistent read goes to the replica in the reader's Region", (t) => {
  t.is(
    findLocalStrongReadReplica(createRouter("eu", {}), read, route, start),
    "t@storage-eu-a-1" as Address,
  );
  t.is(
    findLocalStrongReadReplica(createRouter("ap", {}), read, route, start),
    "t@storage-ap-a-1" as Address,
  );
});

test("an eventually consistent read goes to the replica in the reader's Region", (t) => {
  t.is(
    findSameRegionReplica(createRouter("eu", { reads: "leader" }), route, start),
    "t@storage-eu-a-1" as Address,
  );
  t.is(findSameRegionReplica(createRouter("ap", { witness: "ap" }), route, start), undefined);
  t.is(findSameRegionReplica(createRouter("eu", undefined), route, start), undefined);
});

test("requests go to the leader in a witness Region, when the table is configured that way, and for all other operations", (t) => {
  t.is(
    findLocalStrongReadReplica(createRouter("ap", { witness: "ap" }), read, route, start),
    undefined,
  );
  t.is(
    findLocalStrongReadReplica(createRouter("eu", { reads: "leader" }), read, route, start),
    undefined,
  );
  t.is(findLocalStrongReadReplica(createRouter("eu", undefined), read, route, start), undefined);
  const eventual = { ...read, consistency: "eventual" } as const;
  t.is(findLocalStrongReadReplica(createRouter("eu", {}), eventual, route, start), undefined);
});

test("a replica on an unresponsive node is skipped for a while", (t) => {
  const router = createRouter("eu", {});
  const target = "t@storage-eu-a-1" as Address;
  const later = ms(1_000) as number as LocalTime;
  skipSilentLocalReplica(router, { target, sent: start }, later);
  t.is(findLocalStrongReadReplica(router, read, route, later), undefined);
  t.is(findLocalStrongReadReplica(router, read, route, (later + seconds(10)) as LocalTime), target);
});

test("a slow replica is not skipped if its node has responded to other requests", (t) => {
  const router = createRouter("eu", {});
  const target = "t@storage-eu-a-1" as Address;
  const later = ms(1_000) as number as LocalTime;
  router.lastHeard.set("storage-eu-a-1" as Address, {
    at: ms(500) as number as LocalTime,
    messageNumber: 1,
  });
  skipSilentLocalReplica(router, { target, sent: start }, later);
  t.is(findLocalStrongReadReplica(router, read, route, later), target);
});
