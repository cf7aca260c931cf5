import type { Benchmark } from "./benchmark.ts";
import { catalog } from "./catalog.ts";
import { checkMode } from "./check-mode.ts";
import { checkStored } from "./check-stored.ts";
import { checkWindow } from "./check-window.ts";
import { commands, jobs, longRun, searches, study } from "./commands.ts";
import { asRun, bare, invariants } from "./event-rates.ts";
import { expressions } from "./expressions.ts";
import { holdModel } from "./hold-model.ts";
import { linearizability } from "./linearizability.ts";
import { backlog, logConsumers } from "./log-consumers.ts";
import { longLog } from "./long-log.ts";
import { memory } from "./memory.ts";
import { plan } from "./plan.ts";
import { report } from "./report.ts";
import { ring } from "./ring.ts";
import { scale, terabyte } from "./scale.ts";
import { sdk } from "./sdk.ts";
import { serve } from "./serve.ts";
import { sweep } from "./sweep.ts";
import { systems } from "./systems.ts";
import { traceCost } from "./trace-cost.ts";

/** All benchmarks, in the order in which they run and are displayed. */
export const benchmarks: readonly Benchmark[] = [
  commands,
  catalog,
  jobs,
  searches,
  study,
  plan,
  report,
  serve,
  holdModel,
  bare,
  invariants,
  asRun,
  ...systems,
  ring,
  traceCost,
  checkMode,
  checkWindow,
  linearizability,
  expressions,
  sdk,
  checkStored,
  scale,
  sweep,
  logConsumers,
  memory,
  backlog,
  longLog,
  longRun,
  terabyte,
];
