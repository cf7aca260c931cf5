/** Many test suites create and delete a table for each test. */

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { inspect, promisify } from "node:util";
import test from "ava";
import { cacheArguments } from "../../scripts/node-arguments.ts";
import { createFault } from "../../sim/faults/schedule.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import { us } from "../../sim/kernel/time.ts";
import { globalAdmissionControl } from "../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { archive } from "../../sim/systems/dynamodb/archive/archive.ts";
import { metadataServer } from "../../sim/systems/dynamodb/request-path/metadata-service.ts";
import { requestRouter } from "../../sim/systems/dynamodb/request-path/request-router.ts";
import { storageNode } from "../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { streamServer } from "../../sim/systems/dynamodb/streams/stream-server.ts";
import { openChurnRegion } from "./table-churn.test-helper.ts";

test("no function does more work for the 200th table than for the 20th [check]", async (t) => {
  const program = fileURLToPath(new URL("count-churn.test-helper.ts", import.meta.url));
  // Optimized code does not count the calls that it has inlined.
  const args = ["--no-opt", "--no-maglev", ...cacheArguments, program];
  const { stdout } = await promisify(execFile)(process.execPath, args, {
    maxBuffer: 1e8,
  });
  const [early, late] = JSON.parse(stdout) as Record<string, number>[];
  const counts = Object.entries(late!).filter(([name]) => /\/(aws|sim|properties)\//.test(name));
  t.true(counts.length > 200, "the counts cover the simulation");
  // The constant allows for periodic work. One loop over the deleted tables adds at least 100.
  t.deepEqual(
    counts.filter(([name, count]) => count > 1.5 * (early![name] ?? 0) + 20),
    [],
  );
});

const roles: readonly AnyRole[] = [
  archive,
  globalAdmissionControl,
  metadataServer,
  requestRouter,
  storageNode,
  streamServer,
];

// The counts above miss the copies that built-in functions make of a growing map.
test.serial(
  "servers keep only the name of a deleted table, also after a restart [check]",
  async (t) => {
    const { simulation, account, skip, send, fillTable, churn } = openChurnRegion();
    const listViews = () => roles.flatMap((role) => simulation.world.instancesOf(role));
    const listMentions = (table: string) =>
      listViews().flatMap(({ address, state }) => {
        const text = inspect(state, { depth: null, maxArrayLength: null });
        return text.replace(/deleted: Set.*?}/s, "").includes(table) ? address : [];
      });
    for (const name of ["kept", "gone"]) await fillTable(`${name}-table`);
    skip(100);
    const mentions = listMentions("kept-table");
    t.is(mentions.length, listViews().length);

    await send("DeleteTable", { TableName: "gone-table" });
    await churn(2);
    skip(10_000);
    t.deepEqual(listMentions("gone-table"), []);
    t.false(account.tables.has("gone-table"));

    const [from, until] = [us(simulation.now + 1), us(simulation.now + 1_000)];
    for (const machine of new Set(["control", ...listViews().map((view) => view.machine)]))
      simulation.addFault(createFault({ kind: "crash", machine, from, until }));
    skip(20_000);
    t.deepEqual(listMentions("gone-table"), []);
    t.deepEqual(listMentions("kept-table"), mentions);
    t.like(await send("Scan", { TableName: "kept-table" }), { Count: 1 });
  },
);
