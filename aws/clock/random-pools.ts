/**
 * Resets the pools of random bytes that `nanoid` and `uuid` keep in module variables. Otherwise the
 * IDs of a run would depend on how many bytes earlier runs had used.
 *
 * Both libraries compare their private offset with `pool.length`, and refill the pool when it is
 * used up. An expired pool therefore reports a length of 0 until it is refilled.
 */

import { captureCallSites } from "./call-source.ts";

const pools = new Set<object>();

/** `nanoid` allocates 128 bytes per character, and `uuid` allocates 256 bytes. */
const minPoolBytes = 128;

/** Only these two libraries qualify, because any other buffer must keep its length. */
const isRefill = (site: NodeJS.CallSite): boolean =>
  /^(fillPool|rng)$/.test(site.getFunctionName() ?? "") &&
  /[\\/](nanoid|uuid)[\\/]/.test(site.getFileName() ?? "");

/** Called before `view` is filled with random bytes, inside or outside a run. */
export function trackRandomPool(view: NodeJS.ArrayBufferView): void {
  if (!ArrayBuffer.isView(view) || view.byteLength < minPoolBytes) return;
  if (!captureCallSites(4).some(isRefill)) return;
  Reflect.deleteProperty(view, "length");
  pools.add(view);
}

export function expireRandomPools(): void {
  for (const pool of pools) Object.defineProperty(pool, "length", { value: 0, configurable: true });
  pools.clear();
}
