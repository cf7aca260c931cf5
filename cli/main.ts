#!/usr/bin/env node
/** The `quorate` executable. Connects the process to `program.ts`. */

import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { bundledCommands } from "./bundled-commands.ts";
import { createScreen } from "./terminal/screen.ts";

const args = process.argv.slice(2);
const { main } = await loadProgram(args[0]);

process.exitCode = await main(args, {
  out: createScreen(process.stdout),
  err: createScreen(process.stderr),
  environment: process.env,
  directory: process.cwd(),
  scenarios: new URL("../scenarios/catalog/", import.meta.url),
  now: () => new Date(),
  drawSeed: () => randomInt(2 ** 32),
  askedToEnd: waitForShutdownSignal,
});

/** There are no bundles when the CLI runs from its sources. */
function loadProgram(command = ""): Promise<typeof import("./program.ts")> {
  if (bundledCommands.includes(command)) {
    const bundle = new URL(`../bundles/${command}/program.js`, import.meta.url);
    if (existsSync(bundle)) return import(bundle.href);
  }
  return import("./program.ts");
}

function waitForShutdownSignal(): Promise<void> {
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  return new Promise((resolve) => {
    const onSignal = (): void => {
      for (const signal of signals) process.off(signal, onSignal);
      resolve();
    };
    for (const signal of signals) process.on(signal, onSignal);
  });
}
