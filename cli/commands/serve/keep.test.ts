import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createFolder, defineTable } from "../../../aws/storage/store.test-helper.ts";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";

type Item = { readonly id: { S: string }; readonly version: { N: string } };

/** Starts a server process that has the tables "left" and "right". */
async function startServer(t: ExecutionContext, folder: string, ...flags: readonly string[]) {
  const tables = ["left", "right"].flatMap((name) => {
    writeFileSync(join(folder, `${name}.json`), JSON.stringify(defineTable(name)));
    return ["--table", `${name}.json`];
  });
  const words = ["serve", "--port", "0", "--keep", "kept", ...tables, ...flags];
  // The optimizing compiler only slows down such a short-lived process.
  const child = spawn(process.execPath, ["--no-opt", ...cliArguments, ...words], {
    cwd: folder,
    stdio: ["ignore", "pipe", "inherit"],
  });
  t.teardown(() => void child.kill("SIGKILL"));
  const exited = once(child, "exit");
  const [firstOutput] = await Promise.race([once(child.stdout, "data"), exited]);
  const [url] = /http:[^\s,]+/.exec(String(firstOutput)) ?? [];
  if (url === undefined) throw new Error(`the server did not start: ${firstOutput}`);
  /** Returns undefined unless the call is acknowledged. */
  const send = (operation: string, input: object) =>
    fetch(url, {
      method: "POST",
      headers: {
        "content-type": "application/x-amz-json-1.0",
        "x-amz-target": `DynamoDB_20120810.${operation}`,
      },
      body: JSON.stringify(input),
    })
      .then(async (response) => ({ ok: response.ok, body: await response.json() }))
      .then(
        ({ ok, body }) => (ok ? (body as { readonly Item?: Item }) : undefined),
        () => undefined,
      );
  const readVersion = async (TableName: string, id: string): Promise<number | undefined> => {
    const found = await send("GetItem", {
      TableName,
      Key: { id: { S: id } },
      ConsistentRead: true,
    });
    return found && Number(found.Item?.version.N ?? 0);
  };
  return { child, exited, send, readVersion };
}

test("50 rounds of kill -9 lose no acknowledged write and split no transaction [slow]", async (t) => {
  const folder = createFolder(t);
  const random = createStreams(1)("kill-test");
  // Each client writes increasing versions of its own item. Large items cause compactions.
  const clients = ["put-1", "put-2", "put-large", "pair-1", "pair-2", "pair-3"].map((id) => ({
    id,
    isTransaction: id.startsWith("pair"),
    padding: { S: "x".repeat(id === "put-large" ? 100_000 : 1) },
    sent: 0,
    /** The highest version that was acknowledged or read. */
    confirmed: 0,
  }));
  for (let round = 0; round <= 50; round += 1) {
    const flags = ["--seed", `${round}`, ...(round % 2 === 0 ? ["--calm"] : [])];
    const { child, exited, send, readVersion } = await startServer(t, folder, ...flags);
    for (const client of clients) {
      const saved = (await readVersion("left", client.id))!;
      const where = `${client.id} in round ${round}`;
      t.true(saved >= client.confirmed && saved <= client.sent, `${where} has version ${saved}`);
      if (client.isTransaction) t.is(await readVersion("right", client.id), saved, where);
      client.confirmed = saved;
    }
    if (round === 50) break;

    let remaining = 5 + random.below(25);
    const write = async (client: (typeof clients)[number]): Promise<void> => {
      while (!child.killed) {
        const version = ++client.sent;
        const Item = { id: { S: client.id }, version: { N: `${version}` }, pad: client.padding };
        const puts = ["left", "right"].map((TableName) => ({ Put: { TableName, Item } }));
        const response = client.isTransaction
          ? await send("TransactWriteItems", { TransactItems: puts })
          : await send("PutItem", puts[0]!.Put);
        if (response !== undefined) client.confirmed = Math.max(client.confirmed, version);
        if (--remaining === 0) child.kill("SIGKILL");
      }
    };
    const read = async (client: (typeof clients)[number]): Promise<void> => {
      while (!child.killed) {
        const version = (await readVersion("left", client.id)) ?? 0;
        client.confirmed = Math.max(client.confirmed, version);
      }
    };
    await Promise.all([...clients.map(write), read(clients[0]!), read(clients[3]!), exited]);
  }
  for (const { id, confirmed } of clients) t.true(confirmed > 25, `${id} made little progress`);
});

test("SIGHUP stops the server cleanly [slow]", async (t) => {
  const folder = createFolder(t);
  const { child, exited, readVersion } = await startServer(t, folder, "--seed", "1");
  await readVersion("left", "a");
  child.kill("SIGHUP");
  t.deepEqual(await exited, [0, null]);
  t.false(existsSync(join(folder, "kept/.quorate-serve.lock")));
});

test("a table file in the folder is imported before the server starts [slow]", async (t) => {
  const folder = createFolder(t);
  const lines = [defineTable("left"), { id: { S: "a" }, version: { N: "3" } }];
  mkdirSync(join(folder, "kept"));
  writeFileSync(join(folder, "kept/left.jsonl"), lines.map((it) => JSON.stringify(it)).join("\n"));
  const { readVersion } = await startServer(t, folder, "--calm");
  t.is(await readVersion("left", "a"), 3);
});
