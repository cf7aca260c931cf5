#!/usr/bin/env node
/** The `quorate` executable. Connects the process to `program.ts`. */

import { randomInt } from "node:crypto";
import { main } from "./program.ts";
import { createScreen } from "./terminal/screen.ts";

process.exitCode = await main(process.argv.slice(2), {
  out: createScreen(process.stdout),
  err: createScreen(process.stderr),
  environment: process.env,
  directory: process.cwd(),
  scenarios: new URL("../scenarios/catalog/", import.meta.url),
  now: () => new Date(),
  drawSeed: () => randomInt(2 ** 32),
  askedToEnd: waitForShutdownSignal,
});

function waitForShutdownSignal(): Promise<void> {
  const signals = ["SIGINT", "SIGTERM"] as const;
  return new Promise((resolve) => {
    const onSignal = (): void => {
      for (const signal of signals) process.off(signal, onSignal);
      resolve();
    };
    for (const signal of signals) process.on(signal, onSignal);
  });
}
