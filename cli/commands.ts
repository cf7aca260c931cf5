/** Every command, in the order of the help. Each is a file of its own, loaded when it is asked for. */

import type { CommandFile } from "./command.ts";

export interface ListedCommand {
  readonly name: string;
  /** As its own help begins; a test compares them. */
  readonly summary: string;
  load(): Promise<CommandFile>;
}

export const commands: readonly ListedCommand[] = [
  {
    name: "list",
    summary: "show every scenario and the question it answers",
    load: async () => (await import("./commands/list/list.ts")).listCommand,
  },
  {
    name: "run",
    summary: "run a scenario, check it and write a report",
    load: async () => (await import("./commands/run/run.ts")).runCommand,
  },
  {
    name: "advise",
    summary: "try what DynamoDB offers against what a load suffered, with its price",
    load: async () => (await import("./commands/advise/advise.ts")).adviseCommand,
  },
  {
    name: "film",
    summary: "write a film of a run, step by step, to be shown full screen",
    load: async () => (await import("./commands/film/film.ts")).filmCommand,
  },
  {
    name: "compare",
    summary: "send the same requests and faults to several databases, side by side",
    load: async () => (await import("./commands/compare/compare.ts")).compareCommand,
  },
  {
    name: "validate",
    summary: "measure what others have published, and compare the figures",
    load: async () => (await import("./commands/validate/validate.ts")).validateCommand,
  },
  {
    name: "sweep",
    summary: "run scenarios on many seeds and cores; a sweep that was stopped goes on",
    load: async () => (await import("./commands/sweep/sweep.ts")).sweepCommand,
  },
  {
    name: "fuzz",
    summary: "search for bugs with random configurations, workloads and faults",
    load: async () => (await import("./commands/fuzz/fuzz.ts")).fuzzCommand,
  },
  {
    name: "work",
    summary: "do a share of a `quorate sweep --redis` on this machine, until stopped",
    load: async () => (await import("./commands/work/work.ts")).workCommand,
  },
  {
    name: "merge",
    summary: "combine the results of a sweep that ran in shards",
    load: async () => (await import("./commands/merge/merge.ts")).mergeCommand,
  },
  {
    name: "shrink",
    summary: "reduce a failing run to the fewest requests and faults that still fail",
    load: async () => (await import("./commands/shrink/shrink.ts")).shrinkCommand,
  },
  {
    name: "bugs",
    summary: "inject every known bug, and show which check catches it and how soon",
    load: async () => (await import("./commands/bugs/bugs.ts")).bugsCommand,
  },
  {
    name: "replay",
    summary: "run a recorded run again and compare every event",
    load: async () => (await import("./commands/replay/replay.ts")).replayCommand,
  },
  {
    name: "trace",
    summary: "show what happened, event by event",
    load: async () => (await import("./commands/trace/trace.ts")).traceCommand,
  },
  {
    name: "explore",
    summary: "try every order of events in a small group, within a bound",
    load: async () => (await import("./commands/explore/explore.ts")).exploreCommand,
  },
  {
    name: "check",
    summary: "check stored histories, ours or other tools'",
    load: async () => (await import("./commands/check/check.ts")).checkCommand,
  },
  {
    name: "export",
    summary: "convert a stored run for other tools to check or to draw",
    load: async () => (await import("./commands/export/export.ts")).exportCommand,
  },
  {
    name: "serve",
    summary: "answer DynamoDB's API from a simulated Region, for programs in any language",
    load: async () => (await import("./commands/serve/serve.ts")).serveCommand,
  },
  {
    name: "new",
    summary: "write the start of a scenario or a protocol of your own",
    load: async () => (await import("./commands/new/new.ts")).newCommand,
  },
  {
    name: "stored",
    summary: "list stored runs and sweeps in a page that sorts and searches",
    load: async () => (await import("./commands/stored/stored.ts")).storedCommand,
  },
  {
    name: "site",
    summary: "write every scenario's page, the claims and a playground for a static host",
    load: async () => (await import("./commands/site/site.ts")).siteCommand,
  },
  {
    name: "completion",
    summary: "print a script that completes command lines with the tab key",
    load: async () => (await import("./commands/completion/completion.ts")).completionOf(commands),
  },
];
