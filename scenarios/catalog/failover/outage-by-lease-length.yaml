# With a lease of L seconds, the outage is the longer of two concurrent waits. The first is for the lease to expire. It
# is renewed every 0.5 s, so between L - 0.5 s and L remain when the leader crashes. The second is for an election. The
# followers detect the failure (1 to 1.25 s after the last heartbeat, which was up to 0.25 s earlier), run a pre-vote
# (up to 0.1 s) and elect a leader (up to 0.1 s). That takes 0.75 to 1.45 s, or 0.3 s more after a split vote.
question: How does the length of the leader lease affect failover time?
source: DynamoDB's paper (ATC '22), §6.2 (wait for the old lease), §6.4 (leadership relinquished before updates)

systems: [dynamodb-partition]
topology:
  leader: a
  zones: { a: { clients: 0 }, b: { clients: 5 }, c: { clients: 5 } }
  warmStart: false
  placement: fixed
workload: { rate: 100/s, writes: 100%, keys: zipf:0.99:100, items: 0 }
faults: [{ at: 3.2s, crash: storage-a, for: 11.3s }]
duration: 15s
ending: { settle: 10s }
expect: { holds: [acknowledged-writes-survive] }

cases:
  - name: lease of 2 s
    # The upper bounds add 0.3 s in case both routers have just retried the failed leader, and 0.1 s for the next
    # request. A router's connection to the failed leader times out about every 2 s. That can end such a retry early and
    # cause another, so the leases of 4 s and 10 s get 0.5 s more. The lower bounds subtract 0.1 s, because an outage
    # begins only with the first write that has to wait. The outage of a long lease must exceed the upper bound of the
    # next shorter one.
    expect:
      metrics:
        longestOutage:
          min: 1400ms
          max: 2400ms
          because: With a 2 s lease, the outage lasts until both the old lease has expired and a new leader is elected.
          source: ATC '22, §6.2
      events: { election-won: 2 }
  - name: lease of 1 s
    settings: { leaderLease: 1s }
    expect:
      metrics:
        longestOutage:
          min: 650ms
          max: 2150ms
          because: With a 1 s lease, the outage lasts until both the old lease has expired and a new leader is elected.
          source: ATC '22, §6.2
      events: { election-won: 2 }
  - name: lease of 4 s
    settings: { leaderLease: 4s }
    expect:
      maxOutage: 2.4s
      metrics:
        longestOutage:
          min: 3400ms
          max: 4900ms
          because: With a 4 s lease, the outage lasts until both the old lease has expired and a new leader is elected.
          source: ATC '22, §6.2
      events: { election-won: 2 }
      violated:
        maxOutage: no replica can serve until the 4 s lease has expired
  - name: lease of 10 s
    settings: { leaderLease: 10s }
    expect:
      maxOutage: 4.9s
      metrics:
        longestOutage:
          min: 9400ms
          max: 10900ms
          because: With a 10 s lease, the outage lasts until both the old lease has expired and a new leader is elected.
          source: ATC '22, §6.2
      events: { election-won: 2 }
      violated:
        maxOutage: no replica can serve until the 10 s lease has expired
  # A handover takes two round trips and two flushes, about 3 ms. A router retries after 20 ms.
  - name: planned handover before the crash
    faults:
      - { at: 2.7s, drain-node: storage-a }
      - { at: 3.2s, crash: storage-a, for: 11.3s }
    expect: { maxOutage: 200ms, events: { leadership-transferred: 1 } }

answer:
  outcome:
    - { case: lease of 2 s, text: "{outage} with a 2 s lease" }
    - { case: lease of 10 s, text: "{outage} with a 10 s lease" }
  cause:
    - { case: lease of 10 s, text: A new leader must wait for the old lease to expire. }
    - { case: planned handover before the crash, text: "In a handover, the leader gives up its lease." }
headline: [lease of 2 s, lease of 10 s]
picture: animation
metrics: [longestOutage, requestsServed]
demonstration: true

catalog:
  topic: failover
  seeds: 200
  claims: { F2: [longestOutage] }
