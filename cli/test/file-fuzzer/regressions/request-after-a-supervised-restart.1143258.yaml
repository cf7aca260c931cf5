systems: [ postgresql:on ]
topology: { timerPhases: random, placement: random }
workload: { rate: 10/s, requests: { add-one-if-unchanged: 2, put-if-absent: 2 }, keys: scrambled-zipf:0.99:60, reads: strong }
duration: 6s
faults:
  - { at: 1s, kill: leader }
settings: { ttl: 20, loop_wait: 2, retry_timeout: 5 }
