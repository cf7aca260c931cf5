systems: [dynamodb]
table: { regions: [us-east-1, us-west-2] }
workload: { rate: 10/s, keys: 2 }
faults:
  - { at: 200ms, crash: balancer-us_east_1-a, for: 200ms }
  - { at: 500ms, isolate: clients-us_west_2-us_west_2-a, for: 200ms }
duration: 1s
