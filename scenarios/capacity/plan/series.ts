/** Samples the running totals of a table or GSI into time series and per-minute peaks. */

import type { CapacitySeries } from "../../../properties/capacity/capacity-plan.ts";
import { roundRate } from "./limits.ts";
import type { Throughput } from "./throughput.ts";

export interface SeriesRecorder {
  readonly throughput: Throughput;
  readonly requested: number[];
  readonly consumed: number[];
  readonly capacity: number[];
  readonly throttleEvents: number[];
  /** The totals at the end of the last window and of the last minute. */
  readonly window: { requested: number; consumed: number; capacity: number; events: number };
  readonly minute: { requested: number; consumed: number };
  /** The highest units per second of any minute. */
  peakRequested: number;
  peakConsumed: number;
}

/** Each length divides a minute or is a multiple of one. */
const windowLengths = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1_800, 3_600, 21_600];

const maxWindows = 1_500;

export const chooseWindow = (length: number): number =>
  windowLengths.find((window) => length / window <= maxWindows) ?? windowLengths.at(-1)!;

export const createRecorder = (throughput: Throughput): SeriesRecorder => ({
  throughput,
  requested: [],
  consumed: [],
  capacity: [],
  throttleEvents: [],
  window: { requested: 0, consumed: 0, capacity: 0, events: 0 },
  minute: { requested: 0, consumed: 0 },
  peakRequested: 0,
  peakConsumed: 0,
});

export function closeWindow(recorder: SeriesRecorder, length: number): void {
  const { throughput, window } = recorder;
  recorder.requested.push(roundRate((throughput.requested - window.requested) / length));
  recorder.consumed.push(roundRate((throughput.consumed - window.consumed) / length));
  recorder.capacity.push(roundRate((throughput.capacity - window.capacity) / length));
  recorder.throttleEvents.push(Math.round(throughput.throttleEvents) - Math.round(window.events));
  window.requested = throughput.requested;
  window.consumed = throughput.consumed;
  window.capacity = throughput.capacity;
  window.events = throughput.throttleEvents;
}

export function closeMinute(recorder: SeriesRecorder, length: number): void {
  const { throughput, minute } = recorder;
  const requested = (throughput.requested - minute.requested) / length;
  const consumed = (throughput.consumed - minute.consumed) / length;
  if (requested > recorder.peakRequested) recorder.peakRequested = requested;
  if (consumed > recorder.peakConsumed) recorder.peakConsumed = consumed;
  minute.requested = throughput.requested;
  minute.consumed = throughput.consumed;
}

export function toCapacitySeries(recorder: SeriesRecorder, isOnDemand: boolean): CapacitySeries {
  const { throughput, requested, consumed, capacity, throttleEvents } = recorder;
  return {
    requested,
    consumed,
    ...(isOnDemand ? { ceiling: capacity } : { provisioned: capacity }),
    throttleEvents,
    requestedUnits: roundUnits(throughput.requested),
    consumedUnits: roundUnits(throughput.consumed),
    peakRequested: roundRate(recorder.peakRequested),
  };
}

const roundUnits = (units: number): number => Math.round(units * 100) / 100;
