#!/usr/bin/env node
/** The program `quorate`: joins the process to `program.ts`. */

import { randomInt } from "node:crypto";
import { main } from "./program.ts";
import { screenOf } from "./terminal/screen.ts";

process.exitCode = await main(process.argv.slice(2), {
  out: screenOf(process.stdout),
  err: screenOf(process.stderr),
  environment: process.env,
  directory: process.cwd(),
  scenarios: new URL("../scenarios/catalog/", import.meta.url),
  now: () => new Date(),
  drawSeed: () => randomInt(2 ** 32),
  askedToEnd,
});

function askedToEnd(): Promise<void> {
  const signals = ["SIGINT", "SIGTERM"] as const;
  return new Promise((resolve) => {
    const end = (): void => {
      for (const signal of signals) process.off(signal, end);
      resolve();
    };
    for (const signal of signals) process.on(signal, end);
  });
}
