import type { LocalTime } from "../../kernel/time.ts";
import type { Call } from "../call.ts";
import type { KeyState } from "./keys.ts";
import { nextRequest } from "./next-call.ts";
import { type DrawnWorkload, withDefaultReads } from "./workload.ts";

/** Like `nextRequest`, for workloads without batches or interactive transactions. */
export const nextCall = (
  workload: DrawnWorkload,
  keys: KeyState,
  u32: () => number,
  at: LocalTime,
): Call => nextRequest(withDefaultReads(workload, {}), keys, u32, at) as Call;
