# stays: id: new2
scenario: one node falls back to the old binary
clusters: { east: { nodes: 3, storage: heap, version: "23.2", settings: { cluster.auto_upgrade.enabled: false } } }
timeline:
  - { at: 1s, id: new1, restart: { node: n1, version: "24.1" } }
  - { after: new1, id: new2, restart: { node: n2, version: "24.1" } }
  - { after: new2, id: new3, restart: { node: n3, version: "24.1" } }
  - { at: 16s, id: culprit, restart: { node: n3, version: "23.2" } }
  - { at: 25s, id: fin, finalize: { virtual_cluster: system, version: "24.1" } }
horizon: 30s
