import type { Call } from "../call.ts";
import { nextRequest } from "./next-call.ts";

/** Like `nextRequest`, for workloads without batches or interactive transactions. */
export const nextCall = (...args: Parameters<typeof nextRequest>): Call =>
  nextRequest(...args) as Call;
