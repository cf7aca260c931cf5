systems: [ { system: "mysql:local", label: mine } ]
topology: { zones: [ a, b, c ], warmStart: true, placement: fixed, timerPhases: random }
workload: { rate: 5..30/s, requests: { add-one: 3 }, keys: "zipf:0.99:50", items: 100 }
duration: 45s
client: { timeout: 700ms }
