import test, { type ExecutionContext } from "ava";
import { seconds } from "../../sim/kernel/time.ts";
import { createFolder, defineTable, openFolder } from "../storage/store.test-helper.ts";

async function serve(t: ExecutionContext) {
  const server = await openFolder(createFolder(t), { tables: [defineTable("old")] });
  t.teardown(() => server.region.close());
  return {
    ...server,
    inject: (fault: object, until = seconds(1)) =>
      server.region.control("POST", "/faults", JSON.stringify([{ ...fault, from: 0, until }])),
  };
}

test("a call is served during an outage of the caller's zone, and after it", async (t) => {
  const server = await serve(t);
  await server.inject({ kind: "zone-outage", zone: "a" }, seconds(600));
  const put = () =>
    server.region.call("PutItem", { TableName: "old", Item: { id: { S: "during" } } });
  let failures = 0;
  while (failures < 10 && (await put()).status !== 200) failures += 1;
  t.true(failures > 0 && failures < 10, `${failures} calls failed`);
  await server.region.control("POST", "/heal", "");
  await server.skip("5s");
  t.is((await server.scan("old")).length, 1);
});

test("a router that restarts learns the routes of a new table again", async (t) => {
  const server = await serve(t);
  await server.send("CreateTable", defineTable("new"));
  await server.put("new", "a");
  for (const zone of ["a", "b", "c"])
    await server.inject({ kind: "crash", machine: `router-${zone}-1` });
  await server.skip("10s");
  // The load balancer's first request uses a connection from before the crash.
  await t.throwsAsync(server.put("new", "b"), { message: /InternalServerError/ });
  await server.put("new", "b");
  t.is((await server.scan("new")).length, 2);
});

test("a fault that stops the caller's machine is rejected", async (t) => {
  const server = await serve(t);
  await t.throwsAsync(server.inject({ kind: "crash", machine: "outside" }), {
    message: /cannot stop machine "outside"/,
  });
});

test("a new table accepts writes after two storage nodes have restarted", async (t) => {
  const server = await serve(t);
  for (const machine of ["storage-a-1", "storage-b-1"])
    await server.inject({ kind: "crash", machine });
  await server.skip("5s");
  await server.send("CreateTable", defineTable("new"));
  await t.notThrowsAsync(server.put("new", "a"));
});

test("two wiped storage nodes do not form a quorum, even after another restart", async (t) => {
  const server = await serve(t);
  await server.send("CreateTable", defineTable("new"));
  await server.put("new", "a");
  await server.inject({ kind: "crash", machine: "storage-c-1" }, seconds(600));
  for (const kind of ["wipe", "crash"]) {
    for (const machine of ["storage-a-1", "storage-b-1"]) await server.inject({ kind, machine });
    await server.skip("5s");
    await t.throwsAsync(server.scan("new"), { message: /InternalServerError/ });
  }
});

/** Wipes two nodes, the second after the first has recovered its data. */
async function wipeInTurn(server: Awaited<ReturnType<typeof serve>>, beforeEach?: object) {
  for (const machine of ["storage-a-1", "storage-b-1"]) {
    if (beforeEach) await server.inject(beforeEach, seconds(10));
    await server.inject({ kind: "wipe", machine });
    await server.skip("2min");
  }
}

test("a new table accepts writes after two storage nodes were wiped in turn", async (t) => {
  const server = await serve(t);
  await server.send("CreateTable", defineTable("earlier"));
  await server.put("earlier", "a");
  await wipeInTurn(server);
  await server.send("CreateTable", defineTable("new"));
  await server.put("new", "a");
  for (const table of ["earlier", "new"]) t.is((await server.scan(table)).length, 1);
});

test("a wiped node that restarts while the control plane is down still hosts new tables", async (t) => {
  const server = await serve(t);
  await wipeInTurn(server, { kind: "crash", machine: "control" });
  await server.send("CreateTable", defineTable("new"));
  await t.notThrowsAsync(server.put("new", "a"));
});

test("two nodes that are wiped again do not form a quorum for a table of their second disks", async (t) => {
  const server = await serve(t);
  await wipeInTurn(server);
  await server.send("CreateTable", defineTable("new"));
  await server.put("new", "a");
  await server.inject({ kind: "crash", machine: "storage-c-1" }, seconds(600));
  for (const machine of ["storage-a-1", "storage-b-1"])
    await server.inject({ kind: "wipe", machine });
  await server.skip("5s");
  await t.throwsAsync(server.scan("new"), { message: /InternalServerError/ });
});
