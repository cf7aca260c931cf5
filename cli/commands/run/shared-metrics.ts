/// <reference lib="es2024.sharedmemory" />
/** Passes each case's metrics to later cases on any thread, through shared memory. */

import { deserialize, serialize } from "node:v8";
import type { Measures } from "../../../properties/results/measure.ts";

/** Holds the length of the serialized metrics, which is 0 until they are published, and their bytes. */
export type MetricsSlot = SharedArrayBuffer;

const lengthBytes = 4;

/** The metrics of a case take about 10 KB. A slot only reserves address space for this limit. */
const maxByteLength = 1 << 24;

export const createMetricsSlot = (): MetricsSlot =>
  new SharedArrayBuffer(lengthBytes, { maxByteLength });

const getLengthCell = (slot: MetricsSlot): Int32Array => new Int32Array(slot, 0, 1);

export const isPublished = (slot: MetricsSlot): boolean =>
  Atomics.load(getLengthCell(slot), 0) !== 0;

export function publishMetrics(slot: MetricsSlot, metrics: Measures): void {
  // The main thread repeats a case that failed on a worker, possibly after it was measured.
  if (isPublished(slot)) return;
  const bytes = serialize(metrics);
  slot.grow(lengthBytes + bytes.length);
  new Uint8Array(slot, lengthBytes, bytes.length).set(bytes);
  Atomics.store(getLengthCell(slot), 0, bytes.length);
  Atomics.notify(getLengthCell(slot), 0);
}

/** Waits until the metrics are published. */
export async function readMetrics(slot: MetricsSlot): Promise<Measures> {
  await Atomics.waitAsync(getLengthCell(slot), 0, 0).value;
  const length = Atomics.load(getLengthCell(slot), 0);
  return deserialize(Buffer.from(new Uint8Array(slot, lengthBytes, length)));
}
