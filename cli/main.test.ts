import { execFile, execFileSync, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "ava";
import type { RunResult } from "../properties/results/run-result.ts";
import { cliArguments } from "../scripts/node-arguments.ts";
import { installedPackage } from "../scripts/paths.js";
import { memoryIo } from "./memory-io.test-helper.ts";
import { main } from "./program.ts";

interface Ended {
  readonly code: unknown;
  readonly out: string;
  readonly err: string;
}

/** Runs the program as a shell would. */
const quorate = (directory: string, ...words: readonly string[]): Promise<Ended> =>
  new Promise((resolve) => {
    const args = [...cliArguments, ...words];
    execFile(process.execPath, args, { cwd: directory }, (error, out, err) => {
      resolve({ code: error === null ? 0 : error.code, out, err });
    });
  });

const emptyFolder = (): string => mkdtempSync(join(tmpdir(), "quorate-main-"));

test("a separate process gives the same fingerprint and writes to its working directory [slow]", async (t) => {
  const directory = emptyFolder();
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const words = ["run", "leader-crash", "--seed", "7", "--json"];
  const { code, out, err } = await quorate(directory, ...words);
  t.is(code, 0);
  t.is(err, "");
  const there = JSON.parse(out) as RunResult & { readonly store: string };
  const io = memoryIo({ directory });
  t.is(await main([...words, "--no-report"], io), 0);
  const here = JSON.parse(io.written.out) as RunResult;
  t.is(there.fingerprint, here.fingerprint);
  const report = readFileSync(join(directory, there.store, "report.html"), "utf8");
  t.true(report.startsWith("<!doctype html>"));
});

test("the process exits with the command's exit code [slow]", async (t) => {
  const { code, out, err } = await quorate(tmpdir(), "run", "leader-crsh");
  t.is(code, 254);
  t.is(out, "");
  t.regex(err, /^quorate: unknown scenario "leader-crsh": did you mean leader-crash, .+\n$/);
});

test("a Terraform file is read under a limit of 6 GB on virtual memory [needs package]", (t) => {
  const directory = emptyFolder();
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const table = `resource "aws_dynamodb_table" "notes" {
    name = "notes"
    hash_key = "id"
    billing_mode = "PAY_PER_REQUEST"
  }`;
  writeFileSync(join(directory, "main.tf"), table);
  // From the sources, type stripping would reserve 4 GiB before the program can set a limit.
  const program = join(installedPackage!, "dist/cli/main.js");
  const command = [process.execPath, program, "plan", "--table", "main.tf"];
  const script = 'ulimit -v 6000000 && exec "$@"';
  const out = execFileSync("bash", ["-c", script, "bash", ...command], { cwd: directory });
  t.regex(`${out}`, /^answer: Yes/);
});

/** Starts the program with its output connected to a pipe that has not been read yet. */
const startCli = (...words: readonly string[]) => {
  const args = [...cliArguments, ...words];
  const child = spawn(process.execPath, args, { cwd: tmpdir(), stdio: ["ignore", "pipe", "pipe"] });
  const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
  return { out: child.stdout, err: child.stderr, ended };
};

const trace = ["trace", "leader-crash", "--seed", "7", "--until", "2s"];

test("trace exits without an error if the reader closes the pipe early, as head does [slow]", async (t) => {
  const { out, err, ended } = startCli(...trace);
  let said = "";
  err.on("data", (piece) => {
    said += String(piece);
  });
  out.once("data", () => out.destroy());
  t.is(await ended, 0);
  t.is(said, "");
});

test("a slow reader receives every line [slow]", async (t) => {
  const { out, err, ended } = startCli(...trace);
  err.resume();
  let length = 0;
  out.on("data", (piece: Buffer) => {
    length += piece.length;
    out.pause();
    setTimeout(() => out.resume(), 5);
  });
  t.is(await ended, 0);
  const io = memoryIo({ directory: tmpdir() });
  t.is(await main(trace, io), 0);
  t.is(length, Buffer.byteLength(io.written.out));
  t.true(length > 4 << 16, `only ${length} bytes: too few to fill a pipe`);
});
