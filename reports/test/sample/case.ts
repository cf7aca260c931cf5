import type { Measure } from "../../../properties/results/measure.ts";
import type {
  CaseResult,
  PropertyResult,
  SettingUsed,
} from "../../../properties/results/run-result.ts";

/** Creates a check result that holds unless `rest` overrides it. */
export function createSampleCheck(
  name: string,
  kind: PropertyResult["kind"],
  statement: string,
  rest: Partial<PropertyResult> = {},
): PropertyResult {
  return {
    name,
    kind,
    statement,
    source: "USENIX ATC '22, §3",
    verdict: "holds",
    expected: "holds",
    because: undefined,
    checked: 1,
    reason: "",
    at: undefined,
    operations: [],
    order: [],
    ...rest,
  };
}

export const createLinearizableCheck = (rest: Partial<PropertyResult>): PropertyResult =>
  createSampleCheck(
    "linearizable",
    "history",
    "The strong reads and writes of each key are linearizable.",
    rest,
  );

export const count = (value: number): Measure => ({ value, unit: "count" });
export const micros = (value: number): Measure => ({ value, unit: "µs" });

const setting = (
  name: string,
  value: string,
  meaning: string,
  source: string,
  isDefault = true,
): SettingUsed => ({ name, value, unit: "time", isDefault, meaning, source });

const settings: readonly SettingUsed[] = [
  setting(
    "leaderLease",
    "2s",
    "How long a lease is valid after one renewal.",
    "§6.2: a couple of seconds",
  ),
  setting(
    "leaseRenewalInterval",
    "500ms",
    "How often a leader renews its lease.",
    "assumption: a quarter of the lease",
  ),
  setting(
    "leaderHeartbeatInterval",
    "250ms",
    "How often a leader sends a heartbeat.",
    "assumption",
  ),
  setting(
    "silence",
    "1.4s",
    "How long a follower waits before it suspects that its leader has failed.",
    "assumption",
    false,
  ),
  {
    ...setting("firstLeader", "a", "The zone of the initial leader.", "the scenario", false),
    unit: "zone",
  },
  {
    ...setting("quorum", "2", "Disks that must hold a record before it is acknowledged.", "§6.1"),
    unit: "count",
  },
  setting(
    "preVoteTimeout",
    "100ms",
    "How long a follower waits for pre-vote responses.",
    "assumption",
  ),
];

export const emptyCase: CaseResult = {
  name: "dynamodb",
  system: "dynamodb",
  verdict: "holds",
  sentence: "",
  fingerprint: "5d0c7a41",
  events: 0,
  virtualTime: 70_000_000,
  properties: [],
  facts: { writes: { acknowledged: 0, checked: 0, losses: [] } },
  measures: {},
  faults: [],
  settings,
};
