/** Adapters for released recorders whose methods were renamed. */

import { recordStatuses, type StatusRecorder } from "../../properties/recorders/status-recorder.ts";

/** @deprecated Use `StatusRecorder`. */
export interface PostureRecorder extends StatusRecorder {
  postures: StatusRecorder["statuses"];
}

/** @deprecated Use `recordStatuses`. */
export function recordPostures(...args: Parameters<typeof recordStatuses>): PostureRecorder {
  const recorder = recordStatuses(...args);
  return Object.assign(recorder, { postures: recorder.statuses });
}
