/**
 * Up to 0.7.0, a guarantee failed at its deadline, so each deadline allowed for the delays that
 * faults cause. Only replays still add them, to end when their release did.
 */

import { predates } from "../../../sim/kernel/model-version.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";
import { allowForDiskBacklog } from "./disk-backlog.ts";
import { boundSlowFlushes } from "./disk-exemptions.ts";
import { boundClockSkew } from "./reordered-writes.ts";

export const addReleasedBacklog = (run: RunConditions, from: number): number =>
  predates(run.modelVersion, "0.8.0") ? allowForDiskBacklog(run, from) : from;

export const addReleasedFlushes = (run: RunConditions, from: number): number =>
  predates(run.modelVersion, "0.8.0") ? Math.max(from, boundSlowFlushes(run)) : from;

export const getReleasedSkew = (run: RunConditions): number =>
  predates(run.modelVersion, "0.8.0") ? boundClockSkew(run.faults) : 0;
