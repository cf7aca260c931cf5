# yaml-language-server: $schema=../scenario.schema.json
question: How much sooner do writes resume with shorter failure detection?
systems:
  - mongodb
  - system: mongodb
    label: tuned
    settings:
      electionTimeoutMillis: 3000
      heartbeatIntervalMillis: 1000
      heartbeatTimeoutSecs: 3
    expect: { maxOutage: 10s }
  - postgres:on
  - system: postgres:on
    label: tuned
    settings: { ttl: 20, loop_wait: 2, retry_timeout: 5 }
workload: { rate: 20/s }
faults:
  - { at: 10s, crash: primary }
expect:
  holds: [acknowledged-writes-survive]
