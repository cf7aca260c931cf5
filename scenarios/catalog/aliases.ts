/**
 * Maps the old name of each renamed scenario to its current name. Commands and stored runs may
 * still use the old names.
 */
export const scenarioAliases: ReadonlyMap<string, string> = new Map([
  ["a-batch-that-is-done-in-part", "batch-write-unprocessed-items"],
  ["a-burst-on-saved-capacity", "burst-capacity"],
  ["a-cart-item-that-comes-back", "dynamo-shopping-cart"],
  ["a-commit-that-waits-for-a-standby", "synchronous-commit-stall"],
  ["a-cut-at-each-level", "cassandra-network-partition"],
  ["a-delete-that-misses-its-rows", "delete-during-update"],
  ["a-deleted-key-that-comes-back", "dynamo-resurrected-key"],
  ["a-new-primary-for-mongodb", "mongodb-failover"],
  ["a-node-away-for-too-long", "cassandra-long-node-outage"],
  ["a-primary-that-slows-its-writes", "mongodb-flow-control"],
  ["a-queue-in-cassandra", "cassandra-tombstones"],
  ["a-recorded-day", "request-log-replay"],
  ["a-report-on-a-standby", "standby-query-conflicts"],
  ["a-second-transaction-fails-at-once", "mongodb-write-conflicts"],
  ["a-snapshot-that-is-taken-back", "mongodb-snapshot-rollback"],
  ["a-standby-too-far-behind", "lagging-standby-failover"],
  ["a-time-out-undoes-nothing", "mongodb-write-timeout"],
  ["a-vector-clock-cut-short", "vector-clock-truncation"],
  ["an-arbiter-in-place-of-a-copy", "mongodb-arbiter"],
  ["an-index-at-each-level", "cassandra-index-consistency"],
  ["any-machine-may-die", "storage-node-failures"],
  ["any-weather", "random-faults"],
  ["any-weather-in-a-region", "random-faults-in-a-region"],
  ["counts-that-are-too-high", "mongodb-orphaned-documents"],
  ["four-write-concerns-and-one-split", "mongodb-write-concerns"],
  ["github-cut-of-2018", "github-outage-of-2018"],
  ["half-a-transfer-is-committed", "mysql-lock-wait-timeout"],
  ["index-that-points-at-its-row", "relational-secondary-index"],
  ["index-under-weather", "index-under-random-faults"],
  ["keys-and-values-alone", "dynamo-key-value-api"],
  ["minority-cut", "network-partition"],
  ["out-of-transaction-numbers", "transaction-id-wraparound"],
  ["ranges-that-move-in-use", "mongodb-range-migration"],
  ["reads-back-in-time", "session-guarantees"],
  ["rollback-after-fail-over", "mongodb-rollback"],
  ["the-only-knob-is-the-read", "read-consistency-options"],
  ["thinking-inside-a-transaction", "long-running-transactions"],
]);

/** Returns the current name of a scenario. A name that is no alias is returned unchanged. */
export const resolveScenarioAlias = (name: string): string => scenarioAliases.get(name) ?? name;
