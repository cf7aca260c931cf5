import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { Redis } from "ioredis";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { type Desk, desk, type Said } from "../../commands.test-helper.ts";
import { announce } from "./redis/open-sweeps.ts";
import { freePort, startServer, until } from "./redis/server.test-helper.ts";

/** The program in a process of its own, with the scenarios of the project. */
const typedElsewhere = (directory: string, words: readonly string[]): ChildProcess =>
  spawn(process.execPath, [...cliArguments, ...words], {
    cwd: directory,
    stdio: "ignore",
  });

async function killed(child: ChildProcess): Promise<void> {
  const gone = once(child, "exit");
  child.kill("SIGKILL");
  await gone;
}

/** A worker in this process, until it is asked to end. */
function workerAt(t: ExecutionContext, place: Desk, url: string) {
  const end = new AbortController();
  const askedToEnd = async () => void (await once(end.signal, "abort"));
  const said = place.with({ askedToEnd }).type("work", "--jobs", "1", "--redis", url);
  const ended = (): Promise<Said> => {
    end.abort();
    return said;
  };
  t.teardown(ended);
  return ended;
}

const results = ({ directory }: Desk, folder: string): string =>
  readFileSync(join(directory, folder, "results.jsonl"), "utf8");

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const words = ["sweep", "healthy-day", "--seeds", "1..200", "--for", "100ms", "--quiet"];

test("whoever is killed, worker, coordinator or server, the results are those of a local sweep [needs redis-server]", async (t) => {
  t.timeout(300_000);
  const server = await startServer(t);
  const place = desk(t).with({ scenarios });
  const journal = join(place.directory, "far/journal.jsonl");
  const lines = (): number =>
    existsSync(journal) ? readFileSync(journal, "utf8").split("\n").length - 2 : 0;
  const far = [...words, "--out", "far", "--redis", server.url];

  const worker = typedElsewhere(place.directory, ["work", "--jobs", "1", "--redis", server.url]);
  const coordinator = typedElsewhere(place.directory, far);
  await until(() => lines() > 3);
  await killed(worker);
  await killed(coordinator);
  const before = lines();
  t.true(before < 100, `${before} lines`);

  const endOther = workerAt(t, place, server.url);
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
  t.false(wasOver, "it was over before the server was killed");
  const worked = await endOther();
  t.is(worked.code, 0);
  t.regex(worked.err, /a sweep of quorate 99, .* is left to workers of its own version: /);

  t.is((await place.type(...words, "--jobs", "1", "--out", "here")).code, 0);
  t.is(results(place, "far"), results(place, "here"));
  t.false(existsSync(journal));
});

test("where no server is, nothing is written and no password shown", async (t) => {
  const { type, directory } = desk(t);
  const port = await freePort();
  const url = `redis://somebody:secret@127.0.0.1:${port}`;
  for (const line of [["sweep", "all-well"], ["work"]]) {
    const { code, out, err } = await type(...line, "--redis", url);
    t.is(code, 254);
    t.is(out, "");
    t.is(err, `quorate: cannot use redis://127.0.0.1:${port}: nobody listens there\n`);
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
  const place = desk(t);
  const stopWorker = workerAt(t, place, server.url);
  const fuzz = ["fuzz", "cassandra", "--seeds", "1..6", "--quiet"];
  t.is((await place.type(...fuzz, "--out", "far", "--redis", server.url)).code, 0);
  await stopWorker();
  await place.type(...fuzz, "--out", "near", "--jobs", "1");
  t.is(results(place, "far"), results(place, "near"));
});
