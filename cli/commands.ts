/** Every command, in the order of the help. Each is a file of its own, loaded when it is asked for. */

import type { CommandFile } from "./command.ts";

export interface ListedCommand {
  readonly name: string;
  /** The heading under which `quorate --help` lists the command. */
  readonly group: string;
  /** As its own help begins; a test compares them. */
  readonly summary: string;
  load(): Promise<CommandFile>;
}

export const commands: readonly ListedCommand[] = [
  {
    name: "list",
    group: "Run scenarios",
    summary: "show every scenario and the question it answers",
    load: async () => (await import("./commands/list/list.ts")).listCommand,
  },
  {
    name: "run",
    group: "Run scenarios",
    summary: "run a scenario, check it and write a report",
    load: async () => (await import("./commands/run/run.ts")).runCommand,
  },
  {
    name: "compare",
    group: "Run scenarios",
    summary: "send the same requests and faults to several databases, side by side",
    load: async () => (await import("./commands/compare/compare.ts")).compareCommand,
  },
  {
    name: "advise",
    group: "Run scenarios",
    summary: "try what DynamoDB offers against what a load suffered, with its price",
    load: async () => (await import("./commands/advise/advise.ts")).adviseCommand,
  },
  {
    name: "fuzz",
    group: "Search for bugs",
    summary: "search for bugs with random configurations, workloads and faults",
    load: async () => (await import("./commands/fuzz/fuzz.ts")).fuzzCommand,
  },
  {
    name: "sweep",
    group: "Search for bugs",
    summary: "run scenarios on many seeds and cores; a sweep that was stopped goes on",
    load: async () => (await import("./commands/sweep/sweep.ts")).sweepCommand,
  },
  {
    name: "explore",
    group: "Search for bugs",
    summary: "try every order of events in a small group, within a bound",
    load: async () => (await import("./commands/explore/explore.ts")).exploreCommand,
  },
  {
    name: "bugs",
    group: "Search for bugs",
    summary: "inject every known bug, and show which check catches it and how soon",
    load: async () => (await import("./commands/bugs/bugs.ts")).bugsCommand,
  },
  {
    name: "merge",
    group: "Search for bugs",
    summary: "combine the results of a sweep that ran in shards",
    load: async () => (await import("./commands/merge/merge.ts")).mergeCommand,
  },
  {
    name: "work",
    group: "Search for bugs",
    summary: "do a share of a `quorate sweep --redis` on this machine, until stopped",
    load: async () => (await import("./commands/work/work.ts")).workCommand,
  },
  {
    name: "replay",
    group: "Investigate a run",
    summary: "run a recorded run again and compare every event",
    load: async () => (await import("./commands/replay/replay.ts")).replayCommand,
  },
  {
    name: "shrink",
    group: "Investigate a run",
    summary: "reduce a failing run to the fewest requests and faults that still fail",
    load: async () => (await import("./commands/shrink/shrink.ts")).shrinkCommand,
  },
  {
    name: "trace",
    group: "Investigate a run",
    summary: "show what happened, event by event",
    load: async () => (await import("./commands/trace/trace.ts")).traceCommand,
  },
  {
    name: "check",
    group: "Investigate a run",
    summary: "check stored histories, ours or other tools'",
    load: async () => (await import("./commands/check/check.ts")).checkCommand,
  },
  {
    name: "export",
    group: "Investigate a run",
    summary: "convert a stored run for other tools to check or to draw",
    load: async () => (await import("./commands/export/export.ts")).exportCommand,
  },
  {
    name: "serve",
    group: "Test your own code",
    summary: "answer DynamoDB's API from a simulated Region, for programs in any language",
    load: async () => (await import("./commands/serve/serve.ts")).serveCommand,
  },
  {
    name: "new",
    group: "Test your own code",
    summary: "write the start of a scenario or a protocol of your own",
    load: async () => (await import("./commands/new/new.ts")).newCommand,
  },
  {
    name: "film",
    group: "Write pages",
    summary: "write a film of a run, step by step, to be shown full screen",
    load: async () => (await import("./commands/film/film.ts")).filmCommand,
  },
  {
    name: "site",
    group: "Write pages",
    summary: "write every scenario's page, the claims and a playground for a static host",
    load: async () => (await import("./commands/site/site.ts")).siteCommand,
  },
  {
    name: "stored",
    group: "Write pages",
    summary: "list stored runs and sweeps in a page that sorts and searches",
    load: async () => (await import("./commands/stored/stored.ts")).storedCommand,
  },
  {
    name: "validate",
    group: "Other commands",
    summary: "measure what others have published, and compare the figures",
    load: async () => (await import("./commands/validate/validate.ts")).validateCommand,
  },
  {
    name: "completion",
    group: "Other commands",
    summary: "print a script that completes command lines with the tab key",
    load: async () => (await import("./commands/completion/completion.ts")).completionOf(commands),
  },
];
