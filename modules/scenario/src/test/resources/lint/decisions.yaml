scenario: values for draws
clusters: { east: { nodes: 3 } }
decisions:
  - disk.n1/3-1=0
  - tcp/1-5=0
  - tcp/5=1
  - tcp=0
  - tcp@1s/5=1
  - tcp@1s=0
  - tcp@1000ms=1
  - network=101%
  - network.n1-n2/7
  - cluster.id/0=9999999999999999999
