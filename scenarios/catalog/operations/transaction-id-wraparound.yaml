# PostgreSQL's transaction ID space is scaled down by a factor of two million, so that days become seconds.
question: What happens when PostgreSQL approaches transaction ID wraparound before VACUUM finishes?
source: Sentry, transaction ID wraparound in Postgres (2015); PostgreSQL manual, routine vacuuming

systems: [postgres]
settings: { transactionIdLimit: 1000, freezeMaxAge: 100, lockService: shared, synchronousStandbys: 1 }
topology: { warmStart: false, placement: fixed }
workload: { rate: 300/s, writes: 70%, reads: strong, keys: 100, items: 0 }
duration: 10s
ending: { settle: 6s }

cases:
  - name: VACUUM takes 1 s
    settings: { vacuumDuration: 1s }
    expect:
      metrics: { longestOutage: { max: 500ms, because: Rows are frozen long before transaction IDs run out. } }
      events: { vacuum-started: 5 }
  - name: VACUUM takes 7 s
    settings: { vacuumDuration: 7s }
    expect:
      metrics:
        longestOutage: { min: 1500ms, because: "Writes stop until VACUUM finishes, while reads continue." }
        writesServed: { max: 80%, because: Writes are rejected until VACUUM finishes. }
      events: { transaction-ids-exhausted: 1 }

answer:
  outcome:
    - { case: VACUUM takes 7 s, text: "{outage} when VACUUM takes 7 s" }
    - { case: VACUUM takes 1 s, text: "{outage} when VACUUM takes 1 s" }
  cause:
    - case: VACUUM takes 7 s
      text: >-
        If transaction IDs wrapped around, old rows would become invisible, so PostgreSQL rejects writes until VACUUM
        has frozen those rows.
    - { case: VACUUM takes 7 s, text: "The ID space is scaled down, so seconds stand for days." }
headline: [VACUUM takes 7 s, VACUUM takes 1 s]
picture: availability
metrics: [longestOutage, rejectedWithXidWraparound, writesServed]
demonstration: true

catalog:
  topic: operations
  seeds: 50
  metrics: [longestOutage, rejectedWithXidWraparound, writesServed]
