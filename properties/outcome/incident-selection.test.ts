import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { PropertyResult } from "../results/run-result.ts";
import { check, createFacts, incident, lag, losing, span } from "./cases.test-helper.ts";
import type { Problem } from "./findings.ts";
import { selectIncidents } from "./incident-selection.ts";

const incidents = [
  incident("outage", { id: "read", scope: { access: "read" }, outage: span(0, 9) }),
  incident("outage", { id: "outside", outage: { ...span(0, 8), isOutsidePartition: true } }),
  incident("outage", { id: "minority", scope: { side: "minority" }, outage: span(0, 7) }),
  incident("outage", { id: "series", outage: { ...span(0, 9), series: { count: 2, total: 2e6 } } }),
  incident("outage", { id: "short", outage: span(8, 9), unserved: 1 }),
  incident("outage", { id: "long", outage: span(1, 3) }),
  incident("throttling", { id: "retried", scope: { failure: "throttled" }, count: 2 }),
  incident("throttling", { scope: { failure: "throttled" }, unserved: 1 }),
  incident("violation", { id: "repeats" }),
  incident("violation", { scope: { check: "x" } }),
  incident("loss", { id: "unread", scope: { loss: "unread" } }),
  incident("loss", { id: "missing", scope: { loss: "missing" } }),
  incident("lag", { id: "index", scope: { lag: lag("index", 1e6) }, count: 90 }),
  incident("lag", { id: "region", scope: { lag: lag("region", 2e6) } }),
  incident("stale-reads", { id: "queries", scope: { source: "index" }, count: 90 }),
  incident("stale-reads", { id: "gets" }),
];

testRule(
  "a problem selects its incidents in the order of its wording, and then by size",
  (rest: Partial<Problem> & { check?: PropertyResult }) =>
    selectIncidents(
      { tone: "bad", text: "", aspect: "other", ...rest },
      createFacts({ incidents, ...losing({ unread: 2, missing: 1 }) }),
    ).map(({ id }) => id),
  [
    [{}, []],
    [{ check: check("x") }, ["violation"]],
    [{ failure: "throttled" }, ["throttling"]],
    [{ failure: "failed" }, ["short"]],
    [{ aspect: "loss" }, ["missing", "repeats"]],
    [{ aspect: "outage" }, ["long", "short", "series", "minority", "outside", "read"]],
    [{ aspect: "availability" }, ["throttling", "retried"]],
    [{ aspect: "lag" }, ["region", "index"]],
    [{ aspect: "staleness" }, ["gets", "queries"]],
  ],
);
