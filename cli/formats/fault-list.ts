import * as v from "valibot";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";

export const faultListSchema = v.custom<readonly FaultSpec[]>(isSchedule, "a list of faults");

function isSchedule(value: unknown): boolean {
  try {
    return readSchedule(value).length >= 0;
  } catch {
    return false;
  }
}
