import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { Redis } from "ioredis";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { type CommandOutput, createTestCli, type TestCli } from "../../commands.test-helper.ts";
import { announce } from "./redis/open-sweeps.ts";
import { freePort, startServer, until } from "./redis/server.test-helper.ts";

/** Runs the CLI in a separate process, with the built-in scenarios. */
const spawnCli = (directory: string, words: readonly string[]): ChildProcess =>
  spawn(process.execPath, [...cliArguments, ...words], {
    cwd: directory,
    stdio: "ignore",
  });

async function killed(child: ChildProcess): Promise<void> {
  const gone = once(child, "exit");
  child.kill("SIGKILL");
  await gone;
}

/** Runs a worker in this process until shutdown is requested. */
function startWorker(t: ExecutionContext, place: TestCli, url: string) {
  const end = new AbortController();
  const askedToEnd = async () => void (await once(end.signal, "abort"));
  const said = place.with({ askedToEnd }).type("work", "--jobs", "1", "--redis", url);
  const ended = (): Promise<CommandOutput> => {
    end.abort();
    return said;
  };
  t.teardown(ended);
  return ended;
}

const results = ({ directory }: TestCli, folder: string): string =>
  readFileSync(join(directory, folder, "results.jsonl"), "utf8");

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const words = ["sweep", "healthy-day", "--seeds", "1..200", "--for", "100ms", "--quiet"];

test("results match a local sweep even if a worker, the coordinator or the server is killed [needs redis-server]", async (t) => {
  t.timeout(300_000);
  const server = await startServer(t);
  const place = createTestCli(t).with({ scenarios });
  const journal = join(place.directory, "far/journal.jsonl");
  const lines = (): number =>
    existsSync(journal) ? readFileSync(journal, "utf8").split("\n").length - 2 : 0;
  const far = [...words, "--out", "far", "--redis", server.url];

  const worker = spawnCli(place.directory, ["work", "--jobs", "1", "--redis", server.url]);
  const coordinator = spawnCli(place.directory, far);
  await until(() => lines() > 3);
  await killed(worker);
  await killed(coordinator);
  const before = lines();
  t.true(before < 100, `${before} lines`);

  const endOther = startWorker(t, place, server.url);
  const client = new Redis(server.url);
  await announce(client, { session: "s", program: "other", version: "quorate 99" });
  client.disconnect();
  let isOver = false;
  const swept = place.type(...far).finally(() => {
    isOver = true;
  });
  await until(() => isOver || lines() > before);
  await server.killAndStart({ keepsData: true });
  const between = lines();
  await until(() => isOver || lines() > between);
  await server.killAndStart({ keepsData: false });
  const wasOver = isOver;
  const { code, err } = await swept;
  t.is(code, 0, err);
  t.false(wasOver, "the sweep ended before the server was killed");
  const worked = await endOther();
  t.is(worked.code, 0);
  t.regex(
    worked.err,
    /skipping a sweep started by quorate 99 \(program other\): this worker runs /,
  );

  t.is((await place.type(...words, "--jobs", "1", "--out", "here")).code, 0);
  t.is(results(place, "far"), results(place, "here"));
  t.false(existsSync(journal));
});

test("if the server is unreachable, nothing is written and no password is shown", async (t) => {
  const { type, directory } = createTestCli(t);
  const port = await freePort();
  const url = `redis://somebody:secret@127.0.0.1:${port}`;
  for (const line of [["sweep", "all-well"], ["work"]]) {
    const { code, out, err } = await type(...line, "--redis", url);
    t.is(code, 254);
    t.is(out, "");
    t.is(err, `quorate: cannot connect to redis://127.0.0.1:${port}: connection refused\n`);
  }
  for (const line of [
    ["sweep", url],
    ["sweep", "all-well", `--reds=${url}`],
    ["sweep", "all-well", "--redis", `${url}/x`],
  ]) {
    const { code, err } = await type(...line);
    t.is(code, 254);
    t.false(err.includes("secret"), err);
  }
  t.deepEqual(readdirSync(directory), []);
});

test("fuzzing through Redis workers gives the same results as locally [needs redis-server]", async (t) => {
  const server = await startServer(t);
  const place = createTestCli(t);
  const stopWorker = startWorker(t, place, server.url);
  const fuzz = ["fuzz", "cassandra", "--seeds", "1..6", "--quiet"];
  t.is((await place.type(...fuzz, "--out", "far", "--redis", server.url)).code, 0);
  await stopWorker();
  await place.type(...fuzz, "--out", "near", "--jobs", "1");
  t.is(results(place, "far"), results(place, "near"));
});
