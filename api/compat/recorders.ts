/** Adapters for released recorders whose methods were renamed. */

import { recordStatuses, type StatusRecorder } from "../../properties/recorders/status-recorder.ts";

/** @deprecated The name is `StatusRecorder`. */
export interface PostureRecorder extends StatusRecorder {
  postures: StatusRecorder["statuses"];
}

/** @deprecated The name is `recordStatuses`. */
export function recordPostures(...asked: Parameters<typeof recordStatuses>): PostureRecorder {
  const recorder = recordStatuses(...asked);
  return Object.assign(recorder, { postures: recorder.statuses });
}
