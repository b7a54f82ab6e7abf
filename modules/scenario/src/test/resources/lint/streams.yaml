scenario: streams that cannot work
clusters:
  east: { nodes: 3 }
  west: { nodes: 3, virtual_clusters: { old: {} } }
  plain: { nodes: 3, virtualized: false }
streams:
  dr: { from: east.main, to: west.main }
  twice: { from: east.main, to: west.main }
  inside: { from: east.main, to: east.copy }
  root: { from: east.main, to: west.system }
  taken: { from: east.main, to: west.old }
  chain: { from: west.main, to: east.back }
  vague: { from: east.mian, to: main }
  backup: { from: plain.main, to: west.plain, at: 2m }
  half: { from: east.main }
load:
  kv: { cluster: west, workload: kv }
timeline:
  - { at: 1s, failover: rd }
  - { at: 2s, failover: { stream: dr, to: 1s, planned: true } }
  - { at: 3s, failback: backup }
  - { when: dr.scanning, kill: coordinator(rd) }
  - { when: rd.replicating, pause_stream: dr }
expect:
  overall: { rd.lag: < 1s, dr.rpo: 0, dr.lost_write: 0 }
