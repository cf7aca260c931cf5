/** One system's run as a comparison tells it. */

import type { Check, ComparedSystem } from "../../properties/comparison-result.ts";
import { linearizable } from "../../properties/histories/linearizable.ts";
import { lostIncrements } from "../../properties/histories/no-lost-updates.ts";
import { latencies } from "../../properties/metrics/latencies.ts";
import type { Measure, Measures } from "../../properties/property.ts";
import type { CaseResult } from "../../properties/result.ts";
import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { bandsOf } from "../engine/runner/bands.ts";
import type { Case } from "../engine/scenario.ts";
import { availability } from "./availability.ts";
import { divergentKeys, isAnsweredRead, judgeLinearizable, staleReads } from "./consistency.ts";
import { courseOf } from "./course.ts";
import { type Asked, isUnsupported, requestsIn } from "./requests.ts";
import type { SharedWorld } from "./shared-world.ts";
import type { Seen } from "./watch.ts";
import { hasWritten, onlyChanges, withoutWrites } from "./without-writes.ts";

/** A system that knows none of the requests has no figures: what was not asked of it is absent, not 0. */
export function whatCameOut(
  name: string,
  world: SharedWorld & { readonly window: number },
  seen: Seen,
  { measures, properties }: CaseResult,
): ComparedSystem {
  const { operations } = seen.history;
  const load = operations.filter(({ phase }) => phase === "load");
  const requests = requestsIn(load);
  const known = requests.filter((request) => !isUnsupported(request));
  const unsupported = [...new Set(requests.filter(isUnsupported).map(kindOf))];
  const broken = properties
    .filter(({ verdict }) => verdict === "broken")
    .map(({ name: promise, reason }) => `${promise}: ${reason}`);
  if (known.length === 0) {
    const reason = "it knows none of these requests";
    const judged = { verdict: "unknown", reason, operations: [] } as const;
    return { name, figures: {}, linearizable: judged, checks: [], unsupported, broken, course: [] };
  }
  const { cuts, zoneOf, assembled, window } = world;
  const { faults, clientSettings, phases } = assembled;
  const { loadEnds } = phases;
  const stale = staleReads(load);
  const asked = { cuts, zoneOf, deadline: clientSettings.timeout };
  return {
    name,
    figures: {
      ...availability(known, { ...asked, faults: bandsOf(faults, loadEnds) }),
      ...withoutWrites(load, loadEnds, onlyChanges(world.script)),
      ...(hasWritten(load) ? whatBecameOfWrites(load, stale, world, seen, measures) : {}),
      ...latencyOf("write", load.filter(isWrite)),
      ...latencyOf("read", load.filter(isRead)),
      ...latencyOf("query", load.filter(isQuery)),
      ...taken(measures, ["indexLagP50"]),
      ...missedByIndexes(measures),
      ...taken(measures, ["messagesPerOperation"]),
      ...bytesPerOperation(seen.bytes, load),
      ...taken(measures, ["onDemandCostPerMillion"]),
    },
    linearizable: judgeLinearizable(operations, stale),
    checks: hasWritten(load) ? checksOf(world.like, seen.history) : [],
    unsupported,
    broken,
    course: courseOf({ ...asked, requests: known, stale, loadEnds, window }),
  };
}

const checksOf = ({ expect }: Case, history: History): readonly Check[] =>
  expect.flatMap(({ property, expected }) => {
    if (property.kind !== "history" || expected !== "holds") return [];
    if (property.name === linearizable.name) return [];
    const { verdict, reason } = property.judge(history);
    return [{ name: property.name, statement: property.statement, verdict, reason }];
  });

/** Where none was acknowledged, none could be lost either: these are absent then. */
const whatBecameOfWrites = (
  load: readonly Operation[],
  stale: readonly Operation[],
  { cuts, zoneOf }: SharedWorld,
  { history, unequal }: Seen,
  measures: Measures,
): Measures => ({
  ...counted("divergentKeys", divergentKeys(load, cuts, zoneOf)),
  ...counted("divergentKeysAtEnd", unequal),
  ...shareOfReads("staleReads", stale, load),
  ...taken(measures, ["lost"]),
  ...counted("lostIncrements", lostIncrements(history)),
});

const isQuery = ({ kind }: Operation): boolean => kind === "query";

const isRead = ({ kind }: Operation): boolean => kind === "get";

const kindOf = ({ first: { kind, condition } }: Asked): string =>
  condition === undefined ? kind : `${kind} with a condition`;

function latencyOf(what: string, attempts: readonly Operation[]): Measures {
  return taken(latencies(what, attempts), [`${what}LatencyP50`, `${what}LatencyP99`]);
}

const counted = (name: string, value: number | undefined): Measures =>
  value === undefined ? {} : { [name]: { value, unit: "count" } };

function shareOfReads(name: string, some: readonly Operation[], load: readonly Operation[]) {
  const reads = load.filter(isAnsweredRead).length;
  return reads === 0 ? {} : { [name]: { value: some.length / reads, unit: "share" } };
}

function bytesPerOperation(bytes: number, load: readonly Operation[]): Measures {
  const answered = load.filter(({ outcome }) => outcome === "ok").length;
  return answered === 0 ? {} : { bytesPerOperation: { value: bytes / answered, unit: "bytes" } };
}

function missedByIndexes({ indexUnlikeOwnWrites: missed }: Measures): Measures {
  return missed === undefined ? {} : { indexUnlikeOwnWrites: { ...missed, unit: "share" } };
}

/** Those that there are. */
const taken = (measures: Measures, names: readonly string[]): Measures =>
  Object.fromEntries(
    names.flatMap((name): readonly [string, Measure][] => {
      const measure = measures[name];
      return measure === undefined ? [] : [[name, measure]];
    }),
  );
