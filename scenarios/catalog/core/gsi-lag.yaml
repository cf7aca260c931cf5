question: How far does a global secondary index fall behind its table?
source: developer guide, GSI (asynchronous updates, normally within a fraction of a second; back pressure)

systems: [dynamodb]
table:
  indexes: [{ name: by-state, partitionKey: state }]
# AWS does not publish the delay. These assumed values leave out rare long delays.
settings: { gsiDelayP99: 80ms, gsiMaxDelay: 100ms }
workload:
  rate: 40/s
  requests: put=4,query=1,get=1
  reads: strong
  index: by-state
  keys: 40
  attributes: { state: 3 }
  items: 0
duration: 4s
expect: { holds: [indexes-converge], metrics: { staleReads: { max: 0% } } }

cases:
  - name: healthy GSI
    expect: { metrics: { indexLagP50: { max: 20ms }, indexLagMax: { max: 200ms } } }
  - name: GSI leader crash
    faults: [{ at: 1s, crash: index-leader, for: 3s }]
    expect: { metrics: { indexLagMax: { min: 1s } } }
  - name: underprovisioned GSI
    label: GSI with {indexWcu} WCU
    note:
      - This case has a shortened queue, without burst capacity or retries.
      - A full queue throttles {sustainedShare} of a lasting load.
    table: { wcu: 200, rcu: 200, indexes: [{ name: by-state, partitionKey: state, wcu: 10, rcu: 200 }] }
    # Without burst capacity, a short queue fills in seconds instead of minutes.
    settings: { burstSeconds: 0, gsiMinQueueSize: 20 }
    workload: { retries: false }
    expect: { metrics: { staleQueries: { min: 30% }, throttledByGsi: { min: 1 } } }

controls:
  indexWcu: { label: Write capacity of the GSI (WCU), set: cases.2.table.indexes.0.wcu, values: [5, 10, 100] }
  updates:
    label: Updates of the GSI
    set: gsiPropagationMode
    values: [asynchronous, synchronous]
    note: DynamoDB has no synchronous updates. They prevent stale queries, but writes wait and can time out.

answer:
  outcome: >-
    GSI lag was {indexLagP50 of healthy GSI} (median, with assumed delays), and up to {indexLagMax of GSI leader crash} after the GSI's leader crashed.
    A GSI with {indexWcu} WCU and a shortened queue throttled {throttledShare of underprovisioned GSI} of the requests
  result: >-
    By {indexLagP50 of healthy GSI} when healthy (the median, with assumed delays), and by up to {indexLagMax of GSI leader crash}
    after its leader crashed.
  cause:
    case: underprovisioned GSI
    text: Updates queue for up to {indexLagMax} with {indexWcu} WCU.
headline: [GSI leader crash, underprovisioned GSI]
picture: lag
metrics: [indexLagP50, indexLagMax, staleQueries, throttling, requestsFailed]
labels: { indexLagP50: median lag, indexLagMax: longest lag }
demonstration: { compared: healthy GSI, comparedQuestion: Can a query of an index miss an acknowledged write? }

catalog: { topic: core, seeds: 50, metrics: [indexLagP50, indexLagMax, staleQueries] }
