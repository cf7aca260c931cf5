/** The options that describe a workload. */

import { maxPreloadedItems } from "../../../sim/client/request-log/initial-table-state.ts";
import { choiceOption, type OptionRecord, type Scalar, switchOption } from "./option-record.ts";
import {
  readAttributes,
  readKeys,
  readLength,
  readNames,
  readRate,
  readSortKeys,
  within,
} from "./option-values.ts";
import { parseBytes, parseCount, parseShare } from "./quantities.ts";
import { readRequests, requestKinds } from "./request-kinds.ts";

export const workloadOptions = {
  rate: {
    value: "rate",
    examples: ["3/s", "10/s", "20/s", "30/s", "5..30/s", "40/s:2s,10/s"],
    parse: readRate,
    expected:
      "a request rate such as 5000/s, a ramp such as 0..4000/s, or phases such as 0/s:5min,80/s:1min, which repeat if they end with ,repeat; at most 100M/s",
    summary: "the request rate: 5000/s, a ramp 0..4000/s, or phases 0/s:5min,80/s:1min[,repeat]",
    details:
      "It is the total of all clients, and can be written as `5k/s` or `300k/min`. The last phase needs no duration, and then lasts. Phases that end with `repeat` start again until `--duration` is over: `100/s:55min,5000/s:5min,repeat` is an hourly job.",
    default: "`200/s`",
    parts: "list",
  },
  requests: {
    value: "kinds",
    examples: ["get=7,put=3", "add-one"],
    parse: readRequests,
    expected: `one or more of ${requestKinds.join(", ")}, each with an optional weight, as in get=7,put=3; at least one weight must be above 0`,
    summary: "the request mix, such as get=7,put=3, query, put-if-absent or transact-put",
    details:
      "Other types are `scan` and `delete`; `add-one` (an atomic counter); `put-if-unchanged` and `add-one-if-unchanged` (optimistic locking: a read and a conditional write, tried up to three times); `read-then-put` (an unconditional read-modify-write of a counter); and `transact-get` and `transact-add-one`. A transaction has two items, one of which is among the workload's keys.",
    default: "Gets and puts",
    parts: "mapping",
  },
  writes: {
    value: "share",
    examples: [0.1, "70%", "100%"],
    parse: parseShare,
    expected: "the fraction of requests that are writes, such as 0.3 or 30%",
    summary: "the fraction of requests that are writes, such as 0.3",
    default: "`0.3`",
  },
  itemBytes: {
    value: "size",
    examples: ["200B", "3KB", "20KB"],
    parse: (value: Scalar) => within(parseBytes(value), 1, 409_600),
    expected: "an item size from 1B to 400KB, such as 900B, 2kB or 2KB (1KB is 1,024 bytes)",
    summary: "the item size, such as 900B or 2KB",
    details: "It includes attribute names. `KB` and `KiB` are 1,024 bytes, and `kB` is 1,000.",
    default: "The file's mean item size, or `1kB`",
    suitsMetrics: true,
  },
  keys: {
    value: "keys",
    examples: [
      3,
      20,
      200,
      "zipf:0.99:50",
      "scrambled-zipf:0.99:60",
      "hot:0.9:30",
      "sequential:40",
      "latest:0.99:30",
    ],
    parse: readKeys,
    expected:
      "a key count such as 100k and at most 1G, or a distribution such as zipf:0.99:1e6, hot:0.9:1000 or sequential:1000, with an exponent of at most 20",
    summary: "the key count and distribution: 100k, zipf:0.99:1e6, hot:0.9:1000 (90 % to one key)",
    details:
      "A plain count is uniform, with the keys `key-0`, `key-1` and so on. With `zipf:0.99`, the nth most popular key has a frequency proportional to n^-0.99. `scrambled-zipf:0.99:1e6` is YCSB's `zipfian`, whose hottest key gets about 4% of the requests at any key count above 1,000. The key of `hot` is `hot-key`, unless the file sets `hotKey`. `sequential:1000` takes the keys in order, and `latest:0.99:1000` favors the newest. With `latest`, every put has a new key. The maximum count is 1G.",
    default: "`zipf:0.99:10k`",
    suitsMetrics: true,
  },
  items: {
    value: "n",
    examples: [0, 2, 100],
    parse: (value: Scalar) => within(parseCount(value), 0, maxPreloadedItems),
    expected: "an initial item count of up to 1M, such as 100k",
    summary: "the number of the workload's items that exist at the start",
    details:
      "The most popular items are loaded first, up to 1M. `docs/workloads.md` explains which items exist by default.",
    default: "20,000, or all if there are fewer",
  },
  shards: {
    value: "n",
    examples: [4],
    parse: (value: Scalar) => within(parseCount(value), 1, 1_000),
    expected: "a number of shards per partition key, from 1 to 1,000",
    summary: "split each partition key into n shards",
    details: "This is write sharding.",
    default: "1",
  },
  sortKeys: {
    value: "n",
    examples: [3, "time", "random"],
    parse: readSortKeys,
    expected:
      "a number of sort keys per partition key, such as 100, or time or random to generate new ones; at most 1G",
    summary: "the number of sort keys per partition key; time or random generates new ones",
    details: "With those two, every put creates an item, and none are preloaded.",
    default: "10, if the table has a sort key",
  },
  attributes: {
    value: "list",
    examples: ["state=3", "state=zipf:0.99:10"],
    parse: readAttributes,
    expected:
      "each attribute's number of values, such as state=3,shop=zipf:0.99:1000, or an expiration time, such as until=1h",
    summary: "the number of distinct values of each indexed attribute, such as state=3",
    details:
      "Values can have any distribution that keys can: `state=3,shop=zipf:0.99:1000`. For a GSI sort key that increases, such as a timestamp, use `updated_at=sequential:1e9`: `plan` then sends all writes of a GSI key to one partition, however often it splits. For the TTL attribute, give the time from a write to expiration: `until=1h`.",
    default: "10,000 uniform values; a TTL of one day",
    parts: "mapping",
  },
  condition: {
    value: "attributes",
    examples: ["state"],
    parse: readNames,
    expected: "one or more attributes, such as state,owner",
    summary: "make writes conditional on these attributes each having one particular value",
    details: "The value is drawn from the attribute's distribution.",
    default: "None",
    parts: "list",
  },
  sets: {
    value: "attributes",
    examples: ["state"],
    parse: readNames,
    expected: "one or more attributes, such as state,owner",
    summary: "attributes that puts and add-one requests change",
    details:
      "Each write draws a new value from the attribute's distribution. A change of an index key costs two index writes.",
    default: "None: an item keeps its values",
    parts: "list",
  },
  oldItem: {
    ...switchOption,
    summary: "return the item when a condition fails, and use it for the next attempt",
    details: "This is `ReturnValuesOnConditionCheckFailure`.",
    default: "The client reads the item again",
  },
  batch: {
    value: "n",
    examples: [2, 10],
    parse: (value: Scalar) => within(parseCount(value), 1, 100),
    expected: "a batch size of up to 100 items; DynamoDB allows up to 25 for writes",
    summary: "send n items per request, like BatchWriteItem and BatchGetItem",
    details: "The rate still counts items.",
    default: "No batching",
  },
  index: {
    value: "name",
    examples: ["by-state"],
    parse: (value: Scalar) => `${value}`.trim() || undefined,
    expected: "the name of an index",
    summary: "send queries and scans to this index",
    default: "The table",
  },
  filter: {
    value: "attribute",
    examples: ["state"],
    parse: (value: Scalar) => `${value}`.trim() || undefined,
    expected: "the name of an index key attribute",
    summary: "filter queries and scans on one value of this attribute",
    details: "It must be an index key. Other items are read and discarded.",
    default: "No filter",
  },
  limit: {
    value: "n",
    examples: [1, 5],
    parse: (value: Scalar) => within(parseCount(value), 1, 1e6),
    expected: "the maximum number of items that a query reads, from 1 to 1M",
    summary: "read at most n items per query, like Query's Limit",
    details:
      "A query then reads one page, which also ends at 1 MB. The limit applies before a filter. The items' total size is rounded up to 4 KB.",
    default: "All items of the partition key",
  },
  segments: {
    value: "n",
    examples: [3],
    parse: (value: Scalar) => within(parseCount(value), 1, 1_000),
    expected: "a number of parallel scan segments, up to 1,000",
    summary: "the number of parallel scan segments",
    default: "1",
  },
  reads: {
    value: "consistency",
    ...choiceOption("strong", "eventual"),
    summary: "the read consistency: strong or eventual",
    details: "It also applies to the read of a read-modify-write.",
    default: "`eventual`",
  },
  clients: {
    value: "n",
    examples: [1, 3, 12],
    parse: (value: Scalar) => within(parseCount(value), 1, 100_000),
    expected: "an integer from 1 to 100,000",
    summary: "the number of clients that share the workload",
    details: "They are spread over all zones.",
    default: "6",
  },
  length: {
    value: "time",
    examples: ["30s", "10min"],
    parse: readLength,
    expected: "a simulated duration of up to 31 days, such as 30s or 10min",
    summary: "the duration of the workload in simulated time, such as 10min",
    details: "The maximum is 31 days.",
    default: "10 s, or the sum of the phases",
  },
} as const satisfies Readonly<Record<string, OptionRecord>>;
