import { acceptKeys, type OptionKeys } from "../../sim/parts/settings/options.ts";
import { defaultTiming } from "../contracts/timing.ts";
import type { ScheduleOptions } from "./fault-schedule.ts";

/** The options of random faults that do not describe the run. */
export const scheduleKeys: OptionKeys<
  Omit<ScheduleOptions, "random" | "machines" | "zones" | "duration" | "planned" | "traffic">
> = {
  intensity: true,
  isRate: false,
  kinds: true,
  tail: true,
  destructive: true,
  wildClocks: true,
  dense: true,
  timing: acceptKeys(defaultTiming),
};
