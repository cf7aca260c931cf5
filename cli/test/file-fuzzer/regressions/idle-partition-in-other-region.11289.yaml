systems: [ dynamodb ]
table: { regions: [ us-east-1, us-west-2 ], onDemand: true, allRegions: false, start: new }
workload: { rate: 3/s, writes: 0.1, keys: sequential:40, shards: 4, reads: strong, length: 10s }
question: Does <b>it</b> work?
picture: availability
settings: { leadershipTransfer: false }
