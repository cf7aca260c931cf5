import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { Incident, IncidentScope, OutageFacts } from "../results/incident.ts";
import type { LagFacts } from "../results/table-facts.ts";
import {
  capacity,
  createCase,
  fault,
  fromCase,
  fromRun,
  incident,
  lag,
  limit,
  losing,
  span,
  stale,
  subject,
  violated,
  writes,
  zones,
} from "./cases.test-helper.ts";
import {
  describeIncident,
  describeRecurrences,
  findHeadlineIncident,
  rankIncidents,
} from "./incidents.ts";

const outage = (rest: Partial<OutageFacts> = {}, scope: IncidentScope = {}) =>
  incident("outage", {
    from: rest.from ?? 2e6,
    scope: { access: "write", ...scope },
    outage: { ...span(2, 5), ...rest },
  });
const loss = (rest: Partial<Incident> = {}) =>
  incident("loss", { scope: { loss: "missing" }, ...rest });
const throttled = (rest: Partial<Incident> = {}) =>
  incident("throttling", { scope: { failure: "throttled" }, ...rest });
const lagging = (kind: LagFacts["kind"], rest: Partial<Incident> = {}) =>
  incident("lag", { scope: { lag: lag(kind, 3e6) }, ...rest });
const causedBy = (fault: number): Pick<Incident, "cause"> => ({
  cause: {
    fault,
    test: { relation: "single", faults: [fault], without: [{ size: 0, isElsewhere: false }] },
  },
});
const faults = [fault("crash", 2), fault("pause", 9)];
const troubled = {
  ...losing({ missing: 8 }),
  ...stale(0.1),
  outage: span(2, 5),
  incidents: [throttled(), incident("stale-reads"), outage(), loss()],
};
const staleOnly = { ...stale(0.1), incidents: [incident("stale-reads")] };

testRule(
  "incidents follow the findings of the outcome",
  fromCase((result) => rankIncidents(result).map(({ id }) => id)),
  [
    [{}, []],
    [troubled, ["loss", "outage", "stale-reads", "throttling"]],
  ],
);

testRule(
  "the headline's incident follows the answer and the chosen picture",
  fromRun((run) => {
    const found = findHeadlineIncident(run);
    return found && [found.caseIndex, found.incident.id];
  }),
  [
    [[{}], {}, undefined],
    [[{}, troubled], { lead: { cases: [1] } }, [1, "loss"]],
    [[troubled], subject(), undefined],
    [[troubled], subject({ covers: ["outage", "staleness"] }), [0, "outage"]],
    [
      [troubled],
      { ...subject({ covers: ["outage"] }), lead: { picture: "lag" } },
      [0, "stale-reads"],
    ],
    [[troubled], { ...subject(), lead: { picture: "throttling" } }, [0, "throttling"]],
    [[troubled, {}], { ...capacity(true), ...subject(), lead: { cases: [1] } }, [0, "loss"]],
    [[staleOnly], capacity(true), undefined],
    [[staleOnly], { ...capacity(true), verdict: "broken" }, [0, "stale-reads"]],
  ],
);

const describe = (own: Incident) =>
  describeIncident(
    own,
    createCase({
      ...writes({ appliedTwice: 2 }),
      throttling: [limit(), limit({ limit: "quota" })],
      checks: [violated("other")],
      result: { faults },
    }),
  );

testRule("an incident's label has its size and scope", (own: Incident) => describe(own).label, [
  [loss(), "8 writes lost"],
  [loss({ isLowerBound: true }), "At least 8 writes lost"],
  [incident("violation", { scope: { check: "other" } }), "Other violated"],
  [incident("violation"), "At least 2 increments applied twice"],
  [throttled(), "8 requests throttled and retried"],
  [throttled({ unserved: 3 }), "3 requests throttled, and 5 more served on a retry"],
  [incident("failures", { scope: { failure: "aborted" }, unserved: 8 }), "8 requests aborted"],
  [lagging("index"), "GSI byDate lagged by up to 3 s"],
  [lagging("region", { isLowerBound: true }), "Replication to eu lagged by at least 3 s"],
  [incident("stale-reads"), "8 stale reads"],
  [incident("stale-reads", { scope: { source: "table" } }), "8 stale range reads"],
  [outage(), "Writes unavailable for 3 s"],
  [
    outage({ isPartial: true, places: zones("a") }, { access: "read" }),
    "Reads from zone a of some keys unavailable for 3 s",
  ],
  [
    outage({ partitions: { affected: 1, total: 2 }, isOneSide: true, hasRolledBackWrites: true }),
    "Writes to some keys unavailable or rolled back for 3 s on one side",
  ],
  [
    outage({ series: { count: 4, total: 2e6 } }, { side: "minority" }),
    "4 shorter write outages on the minority side, 2 s in total",
  ],
]);

testRule(
  "an incident's cause has its limit, faults, phases and reruns",
  (own: Incident) => describe(own).cause,
  [
    [loss(), undefined],
    [loss({ cause: { mechanism: "rolled back", fault: 1 } }), "rolled back; during the pause"],
    [throttled({ cause: { limit: 1 } }), "writes at the per-table quota"],
    [
      lagging("index", { cause: { limit: 0 } }),
      "its updates were throttled at a partition's limit",
    ],
    [
      { ...outage({ causes: [{ reason: "election", ...span(2, 5) }] }), ...causedBy(0) },
      "a crash hit a; 3 s of election; without the crash: no write outage",
    ],
  ],
);

const three = [span(8, 12), span(2, 5), span(20, 21)];
const partly = { duringFaults: 3 };

testRule(
  "recurrences list different causes, or else the times of each problem",
  (incidents: Incident[]) => describeRecurrences(createCase({ incidents, result: { faults } })),
  [
    [[outage()], []],
    [three.map((each) => outage(each)), ["write outages: 3 s at 2 s, 4 s at 8 s, 1 s at 20 s"]],
    [
      [...three, span(0, 1)].map((each) => outage(each)),
      ["write outages: 3 s at 2 s, 4 s at 8 s, 1 s at 20 s and others"],
    ],
    [three.map((each) => outage(each, { places: ["a"] })), []],
    [
      three.slice(1).map((each) => outage(each, { places: ["a"], side: "minority" })),
      ["minority write outages: 3 s at 2 s, 1 s at 20 s"],
    ],
    [[loss()], []],
    [[loss({ duringFaults: 8 })], []],
    [[incident("failures", partly)], []],
    [[loss({ ...partly, ...causedBy(0) })], ["writes lost: 3 during faults, 5 after them"]],
    [[loss(partly), loss({ from: 1e6 })], ["writes lost: 3 during faults, 13 at other times"]],
    [
      [incident("stale-reads", partly), throttled(partly), loss(partly)],
      [
        "stale reads: 3 during faults, 5 after them",
        "requests throttled at least once: 3 during faults, 5 after them",
      ],
    ],
    [
      [loss(causedBy(0)), throttled(causedBy(0)), loss({ ...causedBy(1), count: 4, from: 9e6 })],
      [
        "8 writes lost at 2 s (without the crash: no writes lost)",
        "4 writes lost at 9 s (without the pause: no writes lost)",
      ],
    ],
  ],
);
