# docs/example/survives.yaml
systems: [mongodb:majority]
cases:
  - name: with an arbiter
    topology: { zones: { a: 1, b: 1, c: { arbiter: true } } }
  - name: three data members
    expect: { survives: [crash, outage], maxOutage: 40s }
failureRates: { crash: { perYear: 2.8, repair: 30min } }
