/** Lists every command in help order. Each command's file is loaded on demand. */

import type { CommandFactory } from "./commands/command.ts";

export interface ListedCommand {
  readonly name: string;
  /** The heading under which `quorate --help-all` lists the command. */
  readonly group: string;
  /** Must match the first line of the command's own help. A test compares them. */
  readonly summary: string;
  /** The options that `--help` shows. Defaults to all. */
  readonly mainOptions?: string;
  /** Standard output is not prose, so its lines are never wrapped. */
  readonly printsData?: true;
  /** A terminal shows a progress line while the command runs, unless `--quiet` is given. */
  readonly showsProgress?: true;
  load(): Promise<CommandFactory>;
}

export const commands: readonly ListedCommand[] = [
  {
    name: "list",
    group: "Run scenarios",
    summary: "list or search the scenarios and the questions they answer",
    load: async () => (await import("./commands/list/list.ts")).listCommand,
  },
  {
    name: "run",
    showsProgress: true,
    mainOptions: "seed seeds set vary system faults duration rate metrics out json verbose",
    group: "Run scenarios",
    summary: "run a scenario, check it and write a report",
    load: async () => (await import("./commands/run/run.ts")).runCommand,
  },
  {
    name: "compare",
    showsProgress: true,
    mainOptions: "systems faults set seed seeds duration rate pacelc out json verbose",
    group: "Run scenarios",
    summary: "send the same requests and faults to several databases and compare them",
    load: async () => (await import("./commands/compare/compare.ts")).compareCommand,
  },
  {
    name: "schedule",
    group: "Run scenarios",
    summary: "run SQL transactions step by step on simulated PostgreSQL or MySQL",
    load: async () => (await import("./commands/schedule/schedule.ts")).scheduleCommand,
  },
  {
    name: "plan",
    showsProgress: true,
    mainOptions:
      "table workload rate writes item-bytes keys duration wcu rcu max-throttled max-cost json",
    group: "Run scenarios",
    summary: "find out whether a table serves days of traffic, and what it costs",
    load: async () => (await import("./commands/plan/plan.ts")).planCommand,
  },
  {
    name: "advise",
    showsProgress: true,
    mainOptions: "table workload rate writes item-bytes keys duration max-throttled prices json",
    group: "Run scenarios",
    summary: "recommend a DynamoDB configuration for a workload",
    load: async () => (await import("./commands/advise/advise.ts")).adviseCommand,
  },
  {
    name: "fuzz",
    showsProgress: true,
    mainOptions: "time seeds first-seed keep-going faults jobs bug set out json quiet",
    group: "Search for bugs",
    summary: "search for bugs with random configurations, workloads and faults",
    load: async () => (await import("./commands/fuzz/fuzz.ts")).fuzzCommand,
  },
  {
    name: "sweep",
    showsProgress: true,
    mainOptions: "seeds vary baseline set system faults duration jobs out json verbose",
    group: "Search for bugs",
    summary: "run scenarios with many seeds in parallel; an interrupted sweep resumes",
    load: async () => (await import("./commands/sweep/sweep.ts")).sweepCommand,
  },
  {
    name: "explore",
    showsProgress: true,
    mainOptions: "machines operations writes delays crashes drops bug set depth states json",
    group: "Search for bugs",
    summary: "try every event ordering in a small replica group, up to a bound",
    load: async () => (await import("./commands/explore/explore.ts")).exploreCommand,
  },
  {
    name: "bugs",
    showsProgress: true,
    group: "Search for bugs",
    summary: "inject every known bug, and show which check catches it and how quickly",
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
    summary: "run a worker for `quorate sweep --redis` on this machine until stopped",
    load: async () => (await import("./commands/work/work.ts")).workCommand,
  },
  {
    name: "replay",
    showsProgress: true,
    group: "Investigate a run",
    summary: "repeat a recorded run and verify that every event matches",
    load: async () => (await import("./commands/replay/replay.ts")).replayCommand,
  },
  {
    name: "shrink",
    showsProgress: true,
    mainOptions: "seed bug set system faults for case property out json",
    group: "Investigate a run",
    summary: "reduce a failing run to the fewest requests and faults that still fail",
    load: async () => (await import("./commands/shrink/shrink.ts")).shrinkCommand,
  },
  {
    name: "trace",
    printsData: true,
    mainOptions: "seed request role from until case set system faults",
    group: "Investigate a run",
    summary: "show the events of a run in order",
    load: async () => (await import("./commands/trace/trace.ts")).traceCommand,
  },
  {
    name: "check",
    group: "Investigate a run",
    summary: "check stored histories from Quorate or other tools",
    load: async () => (await import("./commands/check/check.ts")).checkCommand,
  },
  {
    name: "export",
    showsProgress: true,
    printsData: true,
    group: "Investigate a run",
    summary: "convert a stored run for other checkers and visualizers",
    load: async () => (await import("./commands/export/export.ts")).exportCommand,
  },
  {
    name: "serve",
    group: "Test your own code",
    summary: "serve the DynamoDB API from a simulated Region, for clients in any language",
    load: async () => (await import("./commands/serve/serve.ts")).serveCommand,
  },
  {
    name: "test",
    mainOptions: "seeds seed table faults lag calm lenient port timeout page json",
    group: "Test your own code",
    summary: "run a test command with many seeds, each against a fresh DynamoDB with faults",
    load: async () => (await import("./commands/test/test.ts")).testCommand,
  },
  {
    name: "new",
    group: "Test your own code",
    summary: "create a starter file for your own scenario or protocol",
    load: async () => (await import("./commands/new/new.ts")).newCommand,
  },
  {
    name: "film",
    showsProgress: true,
    mainOptions: "seed case incident set system faults duration out",
    group: "Write pages",
    summary: "write a step-by-step, full-screen animation of a run",
    load: async () => (await import("./commands/film/film.ts")).filmCommand,
  },
  {
    name: "site",
    showsProgress: true,
    group: "Write pages",
    summary: "build a static site with a tour, all reports, the documentation and a playground",
    load: async () => (await import("./commands/site/site.ts")).siteCommand,
  },
  {
    name: "stored",
    group: "Write pages",
    summary: "write a sortable, searchable page of stored runs and sweeps",
    load: async () => (await import("./commands/stored/stored.ts")).storedCommand,
  },
  {
    name: "validate",
    showsProgress: true,
    group: "Other commands",
    summary: "compare simulated results with published measurements",
    load: async () => (await import("./commands/validate/validate.ts")).validateCommand,
  },
  {
    name: "completion",
    printsData: true,
    group: "Other commands",
    summary: "print a shell script for tab completion",
    load: async () =>
      (await import("./commands/completion/completion.ts")).createCompletionCommand(commands),
  },
];
