/** Shows what a command is doing on standard error, if that is a terminal. */

import { extname } from "node:path";
import {
  BroadcastChannel,
  getEnvironmentData,
  MessageChannel,
  setEnvironmentData,
  threadId,
  Worker,
} from "node:worker_threads";
import { watchActivity } from "../../sim/kernel/activity.ts";
import type { Io, Screen } from "./io.ts";
import { ProgressLine, redrawMs } from "./progress-line.ts";
import { type ProgressReport, ProgressText } from "./progress-text.ts";

type Send = (report: ProgressReport) => void;

const channelName = "quorate-progress";

/** Returns an `Io` whose output erases the progress line, which appears between `start` and `stop`. */
export function withProgress(given: Io): { readonly io: Io; start(): void; stop(): void } {
  if (!given.err.isTerminal) return { io: given, start() {}, stop() {} };
  const line = new ProgressLine(given.err);
  let reporter: ReturnType<typeof startReporting> | undefined;
  const share = (screen: Screen): Screen => ({
    ...screen,
    write: (text) => text && line.print(() => screen.write(text), text.endsWith("\n")),
    get isClosed() {
      return screen.isClosed;
    },
  });
  const showProgress: Io["showProgress"] = (title) => reporter?.showProgress(title);
  return {
    io: { ...given, out: share(given.out), err: share(given.err), showProgress },
    start() {
      reporter = startReporting(0, () => given.now().getTime(), startDrawing(given, line));
    },
    stop() {
      reporter?.stop();
      line.print(() => {}, false);
    },
  };
}

function startDrawing({ err: { descriptor, columns }, now }: Io, line: ProgressLine): Send {
  const [started, width] = [now().getTime(), (columns || 80) - 1];
  // Another thread cannot write to a screen in memory, and its .js file exists only in the build.
  if (descriptor === undefined || extname(import.meta.url) === ".ts") {
    const text = new ProgressText(started);
    let drawnAt = started;
    return (report) => {
      const time = now().getTime();
      text.add(report, time);
      if (time - drawnAt < redrawMs) return;
      drawnAt = time;
      line.draw(text.format(time, width));
    };
  }
  // Unlike a broadcast, a port keeps the reports that are sent before the thread has started.
  const { port1, port2: port } = new MessageChannel();
  const workerData = { descriptor, width, state: line.state, started, port, channelName };
  const file = new URL("./progress-thread.js", import.meta.url);
  new Worker(file, { workerData, transferList: [port], execArgv: [] })
    // The command can do its work without a progress line.
    .on("error", () => {})
    .unref();
  setEnvironmentData(channelName, true);
  return (report) => port1.postMessage(report);
}

/** Reports the work of a pool's thread, if the main thread shows progress. */
export function reportWorkerProgress(): Io["showProgress"] {
  if (!getEnvironmentData(channelName)) return undefined;
  const channel = new BroadcastChannel(channelName);
  channel.unref();
  return startReporting(threadId, Date.now, (report) => channel.postMessage(report)).showProgress;
}

function startReporting(thread: number, readClock: () => number, send: Send) {
  let sentAt = 0;
  let shownStep: string | undefined;
  const isDue = () => {
    const now = readClock();
    if (now - sentAt < redrawMs) return false;
    sentAt = now;
    return true;
  };
  const stop = watchActivity({
    onActivity: (activity) => send({ thread, activity }),
    onPosition(virtualTime, events, maxEvents) {
      if (isDue()) send({ thread, position: { virtualTime, events, maxEvents, at: sentAt } });
    },
    onStep(name, done, total) {
      if (done < total ? !isDue() : name !== shownStep) return;
      shownStep = done < total ? name : undefined;
      send({ thread, step: { name, done, total, at: sentAt } });
    },
  });
  return { stop, showProgress: (title?: string) => send({ thread, title }) };
}
