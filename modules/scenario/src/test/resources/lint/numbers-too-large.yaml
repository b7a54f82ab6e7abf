scenario: numbers of ranges and clients beyond all counting
clusters: { east: { nodes: 3 } }
load: { kv: { workload: kv } }
timeline:
  - { at: 1s, pause: leaseholder(main.kv/99999999999) }
  - { at: 2s, pause: gateway(kv-99999999999) }
  - { at: 3s, pause: leaseholder(r99999999999999999999) }
