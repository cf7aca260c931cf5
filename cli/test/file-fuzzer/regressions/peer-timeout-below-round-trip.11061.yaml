systems: [ dynamo:R2W2 ]
topology: { regions: { east: { nodes: 2 }, west: { nodes: 2 }, north: {} } }
workload: { rate: 30/s, writes: 0.1, itemBytes: 20KB, keys: zipf:0.99:50, items: 0 }
duration: 45s
faults:
  - { at: 2s, partition: [ east, [ west, north ] ] }
  - { at: 14s, heal: all }
settings: { patience: 50ms }
