/** Injectable bugs for streams. All are off by default. */

export const streamBugs = {
  "stream-shows-uncommitted": {
    mistake: "The leader sends logged writes to the stream before they are committed.",
    caughtBy: "stream-has-each-change-once",
  },
  "stream-takes-batches-twice": {
    mistake: "A stream server appends duplicate records that it already has.",
    caughtBy: "stream-has-each-change-once",
  },
  "stream-shows-what-changed-nothing": {
    mistake: "A write that does not change the item still produces a stream record.",
    caughtBy: "stream-has-each-change-once",
  },
  "stream-followed-when-sent": {
    mistake:
      "A batch is marked as published when it is sent, instead of when the stream server acknowledges it.",
    caughtBy: "stream-has-each-change-once",
  },
  "closed-shard-ends-early": {
    mistake: "A closed shard reports its end while it still has unread records.",
    caughtBy: "stream-consumers-match-tables",
  },
  "shard-serves-any-number": {
    mistake: "A shard serves more concurrent readers than its limit allows.",
    caughtBy: "stream-shards-limit-readers",
  },
  "stream-waits-for-all-replicas": {
    mistake: "The leader publishes a committed change only after every replica has stored it.",
    caughtBy: "progress-during-faults",
  },
  "shard-takeover-skips-missed-records": {
    mistake:
      "A stream server that missed records continues without copying them, so they are lost when it takes over the shard.",
    caughtBy: "stream-has-each-change-once",
  },
  "shard-takeover-rewinds-readers": {
    mistake: "When another server takes over a shard, its readers start again at the trim horizon.",
    caughtBy: "stream-consumers-match-tables",
  },
} as const;
