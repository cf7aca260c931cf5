/**
 * The thread that draws the progress line. A check or a report can occupy the main thread for
 * minutes, and the main thread cannot receive its workers' reports during a run of its own.
 */

import { BroadcastChannel, workerData } from "node:worker_threads";
import { ProgressLine, redrawMs } from "./progress-line.ts";
import { ProgressText } from "./progress-text.ts";
import { createScreen } from "./screen.ts";

const { descriptor, width, state, started, port, channelName } = workerData;
const line = new ProgressLine(createScreen({ fd: descriptor }), state);
const text = new ProgressText(started);
for (const source of [port, new BroadcastChannel(channelName)])
  source.onmessage = ({ data }: MessageEvent) => text.add(data, Date.now());
setInterval(() => line.draw(text.format(Date.now(), width)), redrawMs);
