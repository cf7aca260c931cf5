# 300 requests per second go to six partitions, with leaders in all three zones. A request takes three messages (client,
# load balancer, router, storage node), and its response takes three more. One or two of the 1,800 requests are in
# flight when the workload ends, and are only partly counted.
#
# Replication takes two appends, two acknowledgments, and up to two commit notifications if no append carries the
# commit.
question: How is a request routed to its partition leader, and what if the router's cached route is missing or stale?
source: DynamoDB's paper (ATC '22), §3, §6.6

systems: [dynamodb]
table: { name: orders, partitions: 6 }
topology: { zones: { a: 2, b: 2, c: 2 }, routers: 2, warmStart: false, placement: fixed }
client: { maxConnections: 0 }
workload: { clients: 9, rate: 300/s, writes: 50%, reads: strong, keys: 300, valueBytes: 900, items: 0 }
duration: 6s
ending: { drain: 0s, settle: 5s, read: popular }
expect:
  holds: [strong-reads-linearizable]
  metrics:
    secondHopShare:
      max: 0%
      because: No request needs a second replica, because the first one is the leader of the key's partition.
      source: ATC '22, §3 (write path), §6.6 (routes)

cases:
  - name: cached routes
    expect:
      holds: [all-served]
      metrics:
        cacheHitShare: &cacheHitShare
          min: 100%
          because: Routers find every route in their cache.
          source: ATC '22, §3 (write path), §6.6 (routes)
        messagesPerRequest: &messagesPerRequest
          min: 5.9
          max: 6
          because: "A request takes six messages between machines: three hops each way."
          source: ATC '22, §3 (write path), §6.6 (routes)
        replicationMessagesPerWrite:
          min: 4
          max: 6
          because: For each write, the leader and its two followers exchange four to six messages.
          source: ATC '22, §3 (write path), §6.6 (routes)
  # Six routers each look up six routes, so there are at least 36 misses. A request waits for the lookup before it is
  # forwarded, so its own path is no longer.
  - name: initially empty route cache
    topology: { coldRouters: true }
    expect:
      holds: [all-served]
      metrics:
        messagesPerRequest: *messagesPerRequest
        cacheHitShare: *cacheHitShare
      events: { route-cache-miss: 36 }
      violated:
        cacheHitShare: a router with an empty cache queries the metadata service once per partition
  # The routers' requests in flight are lost and retried. A response to a lookup from before the restart can save a
  # miss.
  - name: routers restart
    faults: [{ at: 3s, restart: [router-a-1, router-a-2, router-b-1, router-b-2, router-c-1, router-c-2] }]
    expect:
      metrics:
        cacheHitShare: *cacheHitShare
      events: { route-cache-miss: 30 }
      violated:
        cacheHitShare: the cache is in memory, so a restart empties it
  # Each of six nodes leads one partition, so a sixth of the routes are stale until the routers learn of the new leader.
  - name: leader crash, stale routes
    faults: [{ at: 1s, crash: storage-a-1 }]
    expect:
      events: { election-won: 1, request-redirected: 1 }
      violated:
        secondHopShare: a router with a stale route tries the old leader first and then another replica

answer:
  outcome:
    - { case: cached routes, text: "a request passes a load balancer and a router, in {messagesPerRequest} messages" }
    - { case: initially empty route cache, text: a missing route is looked up }
    - case: leader crash, stale routes
      text: with a leader crash, {secondHopShare} of attempts tried a second replica
  result:
    case: cached routes
    text: >-
      A request goes from the client through a load balancer and a router to the partition's leader, and the response
      returns the same way.
  cause:
    - { case: initially empty route cache, text: A router without a route queries the metadata service. }
    - { case: "leader crash, stale routes", text: A router with a stale route tries the other replicas. }
headline: cached routes
picture: animation
metrics: [messagesPerRequest, cacheHitShare, secondHopShare]
labels: { messagesPerRequest: messages per attempt, secondHopShare: attempts that tried a second replica }
demonstration: true

catalog:
  topic: cost
  seeds: 20
  claims: { W1: [hopsPerRequest, messagesPerRequest, secondHopShare, cacheHitShare] }
