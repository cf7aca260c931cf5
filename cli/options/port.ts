import { UsageError } from "../process/usage-error.ts";

export function parsePort(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : Number.NaN;
  if (port <= 65_535) return port;
  throw new UsageError(`invalid --port "${text}": expected a number from 0 to 65535`);
}
