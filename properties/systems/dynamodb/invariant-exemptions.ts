/** The assumptions behind DynamoDB's invariants. */

import { keepRecentClockFaults } from "../../checks/exemptions/clock-exemptions.ts";
import { explainFalseFlushes, explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import type { InvariantExemption } from "../../contracts/guarantee.ts";
import { explainLostShards, unsafeLeases, weakWrites } from "./exemptions.ts";
import { readDuration } from "./timing.ts";

const membershipChanges = ["log-replica-added", "storage-replica-added"];

export const invariantExemptions: readonly InvariantExemption[] = [
  {
    // These inspect the disks, so they fail even without a crash.
    invariants: [
      "acknowledged-is-durable",
      "acknowledged-records-are-kept",
      "commits-reach-a-quorum",
      "propagated-positions-are-durable",
      "stream-responses-are-durable",
      "votes-are-valid",
    ],
    exemption: explainFalseFlushes,
  },
  // The leader acknowledges a write before a majority has it.
  { invariants: ["acknowledged-is-durable", "commits-reach-a-quorum"], exemption: weakWrites },
  { invariants: ["stream-has-each-change-once"], exemption: explainLostShards },
  // Paxos assumes that an acceptor remembers its ballot.
  {
    invariants: ["promises-are-kept", "one-leader-per-ballot", "followers-honor-leases"],
    exemption: explainLyingDisk,
  },
  {
    // Once a committed record is replaced, replicas differ, and a split or a step of a transaction
    // can be undone after others have acted on it.
    invariants: [
      "items-match-the-log",
      "records-commit-in-ballot-order",
      "keys-have-one-owner",
      "timestamps-increase",
      "write-timestamps-follow-reads",
      "transactions-follow-the-ledger",
      "transactions-are-atomic",
      "one-transaction-per-item",
      "versions-never-regress",
      "stream-images-match",
      "replicated-writes-are-committed",
      "consumers-keep-order",
      "consumers-read-whole-shards",
      "only-expired-items-are-removed",
    ],
    exemption: explainLyingDisk,
  },
  {
    // A new leader reuses the positions of lost commits, which a GSI or a stream may already have.
    invariants: [
      "leader-has-all-committed",
      "elections-reach-a-quorum",
      "logs-agree",
      "gsi-entries-match-writes",
      "stream-has-each-change-once",
      // A follower can have committed more than its new leader has.
      "assertions",
    ],
    exemption: (run) =>
      explainLyingDisk(run) ?? (run.faults.length > 0 ? weakWrites(run) : undefined),
  },
  {
    // A leader that commits alone can also replace its followers, and get a lease from the new ones.
    invariants: ["lease-exclusion"],
    exemption: ({ settings, faults, marks }) =>
      faults.length > 0 &&
      membershipChanges.some((name) => marks.has(name)) &&
      weakWrites({ settings })
        ? "with writeQuorum=1, a leader can change its group's members without a majority"
        : undefined,
  },
  {
    // A replaced leader serves, without the later commits, for as long as its clock shows a lease.
    // That includes the keys that a later split has given to another partition.
    invariants: [
      "lease-exclusion",
      "leader-has-all-committed",
      "followers-honor-leases",
      "quorum-reads-respect-leases",
      "keys-have-one-owner",
    ],
    exemption: (run, failedAt) =>
      unsafeLeases(keepRecentClockFaults(run, readDuration(run.settings, "leaderLease"), failedAt)),
  },
];
