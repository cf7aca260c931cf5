/** Deployments whose demand and supply follow from the manual, independently of the overload rule. */

/** A short run meets each limit, which the real table would exceed within ten minutes. */
export const overloaded = {
  "puts that follow throttled reads": {
    systems: "dynamodb",
    table: { wcu: 2, rcu: 2, start: "new" },
    workload: { rate: "40/s:2s,10/s", requests: "read-then-put", keys: 200 },
    duration: "5s",
    expect: { metrics: { requestsThrottled: { max: 150 } } },
  },
  // 10 puts/s of 3 KB need 30 WCU. The table has 15, and burst capacity for 300 s.
  "orders table on burst capacity": {
    systems: ["dynamodb"],
    table: { wcu: 15, start: "in-service" },
    workload: { rate: "10/s", writes: "100%", itemBytes: "3KB", keys: 500 },
    expect: { metrics: { requestsThrottled: { max: 0 } } },
  },
  // 8 strong reads/s of 20 KB need 40 RCU. The table has 16, and burst capacity for 200 s.
  "strong reads of large profiles": {
    systems: ["dynamodb"],
    table: { wcu: 5, rcu: 16, start: "in-service" },
    workload: { rate: "8/s", writes: "0%", reads: "strong", itemBytes: "20KB", keys: 200 },
    expect: { metrics: { requestsServed: { min: "99%" } } },
  },
  // 12 inserts/s need 12 WCU in each GSI. by-day has 4, so its queue is full after 125 s.
  "one of two GSIs is too small": {
    systems: ["dynamodb"],
    table: {
      wcu: 50,
      indexes: [
        { name: "by-state", partitionKey: "state", wcu: 50 },
        { name: "by-day", partitionKey: "day", wcu: 4 },
      ],
    },
    workload: { rate: "12/s", writes: "100%", keys: "1G", items: 0 },
    expect: { metrics: { throttledByGsi: { max: 0 } } },
  },
  // 6 inserts/s of 8 KB need 48 WCU in the GSI, which has 32.
  "GSI that projects large items": {
    systems: ["dynamodb"],
    table: { wcu: 200, indexes: [{ name: "by-state", partitionKey: "state", wcu: 32 }] },
    workload: { rate: "6/s", writes: "100%", itemBytes: "8KB", keys: "1G", items: 0 },
    duration: "20s",
    expect: { metrics: { indexLagP99: { max: "1min" } } },
  },
  // 10 inserts/s of 2 KB need 20 write units per second in the GSI, whose maximum is 6.
  "on-demand GSI with a maximum": {
    systems: ["dynamodb"],
    table: { indexes: [{ name: "by-state", partitionKey: "state", maxWcu: 6 }] },
    workload: { rate: "10/s", writes: "100%", itemBytes: "2KB", keys: "1G", items: 0 },
    expect: { metrics: { indexBacklogMax: { max: 500 } } },
  },
  // 4 puts/s of 300 KB to one item need 1,200 WCU. Its partition serves 1,000.
  "one large document without a table": {
    systems: ["dynamodb"],
    workload: { rate: "4/s", writes: "100%", itemBytes: "300KB", keys: 1 },
    duration: "5s",
    expect: { metrics: { throttled: { max: 100 } } },
  },
  // One partition produces 8 records/s. The function processes at most 2.
  "slow function with single records": {
    systems: ["dynamodb"],
    table: { wcu: 50, stream: true, function: "batch=1" },
    settings: { consumerProcessingTime: "500ms" },
    workload: { rate: "8/s", writes: "100%", keys: 100 },
    expect: { metrics: { streamBacklogAtEnd: { max: 500 } } },
  },
  // One key produces 10 records/s. They are processed in sequence, at most 5 per second.
  "parallel function behind one key": {
    systems: ["dynamodb"],
    table: { stream: "new-image", function: "batch=5,parallel=10" },
    settings: { consumerProcessingTime: "1s" },
    workload: { rate: "10/s", writes: "100%", keys: 1 },
    expect: { metrics: { streamLagMax: { max: "45s" } } },
  },
  // After 10 s, 12 puts/s of 5 KB need 60 WCU. Auto scaling ends at 25.
  "launch beyond the auto scaling maximum": {
    systems: ["dynamodb"],
    table: { wcu: "15..25" },
    workload: { rate: ["2/s:10s", "12/s"], writes: "100%", itemBytes: "5KB", keys: 1000 },
    duration: "30s",
    expect: { metrics: { throttledShare: { max: "1%" } } },
  },
  // Each tenant needs 24 WCU for 6 puts/s of 4 KB. The table has 26, and burst capacity for 355 s.
  "two tenants that each fit alone": {
    systems: ["dynamodb"],
    table: { wcu: 26, start: "in-service" },
    workload: { writes: "100%", itemBytes: "4KB", keys: 500 },
    tenants: { web: { rate: "6/s" }, mobile: { rate: "6/s" } },
    expect: { metrics: { writesServed: { min: "99%" } } },
  },
};

/** A run of any length meets each limit. */
export const healthy = {
  // 9 puts/s of 4 KB need 36 WCU. The table has 40.
  "table at 90% of its capacity": {
    systems: ["dynamodb"],
    table: { wcu: 40, start: "in-service" },
    workload: { rate: "9/s", writes: "100%", itemBytes: "4KB", keys: 500 },
    expect: { metrics: { requestsThrottled: { max: 0 } } },
  },
  // 12 eventual reads/s of 16 KB need 24 RCU. The table has 30.
  "eventual reads at half the units": {
    systems: ["dynamodb"],
    table: { wcu: 5, rcu: 30, start: "in-service" },
    workload: { rate: "12/s", writes: "0%", reads: "eventual", itemBytes: "16KB", keys: 200 },
    expect: { metrics: { requestsServed: { min: "99.9%" } } },
  },
  // The job needs 60 WCU for 20 s and then ends. The table has 10, and 3,000 units of burst capacity.
  "import job within burst capacity": {
    systems: ["dynamodb"],
    table: { wcu: 10, start: "in-service" },
    workload: { rate: "15/s:20s", writes: "100%", itemBytes: "4KB", keys: "sequential:1000" },
    expect: { metrics: { writesServed: { min: "100%" } } },
  },
  // The GSI has 6 WCU. It needs 15 for 15 s, and 2 afterward.
  "spike that the GSI queue absorbs": {
    systems: ["dynamodb"],
    table: { wcu: 60, indexes: [{ name: "by-state", partitionKey: "state", wcu: 6 }] },
    workload: { writes: "100%", keys: "1G", items: 0 },
    phases: { spike: { until: "15s", rate: "15/s" }, calm: { rate: "2/s" } },
    duration: "20s",
    expect: { metrics: { indexBacklogMax: { max: 400 } } },
  },
  // The demand rises from 20 to 36 WCU. Burst capacity lasts until the table scales from 30 toward 200.
  "step that auto scaling follows": {
    systems: ["dynamodb"],
    table: { wcu: "30..200" },
    workload: { rate: ["5/s:10s", "9/s"], writes: "100%", itemBytes: "4KB", keys: 1000 },
    duration: "40s",
    expect: { metrics: { throttledShare: { max: "1%" } } },
  },
  // A fifth of 10 inserts/s of 10 KB reach the GSI as keys, which needs 2 WCU. It has 5.
  "small sparse keys-only GSI": {
    systems: ["dynamodb"],
    table: {
      wcu: 300,
      indexes: [
        { name: "by-state", partitionKey: "state", wcu: 5, projection: "keys-only", coverage: 0.2 },
      ],
    },
    workload: { rate: "10/s", writes: "100%", itemBytes: "10KB", keys: "1G", items: 0 },
    expect: { metrics: { indexLagP99: { max: "5s" } } },
  },
  // The stream has 10 records/s. The function processes up to 100 in 2 s, after a window of 5 s.
  "slow function with a batching window": {
    systems: ["dynamodb"],
    table: { wcu: 50, stream: true, function: "batch=100,window=5s" },
    settings: { consumerProcessingTime: "2s" },
    workload: { rate: "10/s", writes: "100%", keys: 100 },
    duration: "20s",
    expect: { metrics: { streamLagMax: { max: "20s" } } },
  },
  // 12 puts/s of 100 KB need 1,200 WCU. Four partitions serve 1,000 each.
  "large items over four partitions": {
    systems: ["dynamodb"],
    table: { onDemand: true },
    workload: { rate: "12/s", writes: "100%", itemBytes: "100KB", keys: 2000 },
    expect: { metrics: { throttledRequestShare: { max: "1%" } } },
  },
  // 8 inserts/s need 8 WCU in the GSI. It has 4 for 125 s, and 30 afterward.
  "GSI that an operator enlarges": {
    systems: ["dynamodb"],
    table: { wcu: 40, indexes: [{ name: "by-state", partitionKey: "state", wcu: 4 }] },
    workload: { rate: "8/s", writes: "100%", keys: "1G", items: 0 },
    faults: [{ at: "5s", "update-table": { index: "by-state", wcu: 30 } }],
    duration: "130s",
    expect: { metrics: { throttledByGsi: { max: 0 } } },
  },
  // 12 records/s for 10 s of each minute, and 1 otherwise, average 2.8. The function processes about 5.
  "repeating job that the function drains": {
    systems: ["dynamodb"],
    table: { wcu: 50, stream: true, function: "batch=5" },
    settings: { consumerProcessingTime: "1s" },
    workload: { rate: "1/s:50s,12/s:10s,repeat", writes: "100%", keys: 100 },
    duration: "1min",
    expect: { metrics: { streamBacklogAtEnd: { max: 200 } } },
  },
};
