# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: a leaseholder that sends nothing, then one that receives nothing
description: >-
  Packets are lost in one direction. Acknowledgements are packets, too, so that connections soon carry nothing either way;
  heartbeats end them, and no new one is made. Before connections were made to work both ways (23.1), service was lost for
  more than 30 s, and for 16.6 to 18.3 s when both directions were cut (cockroachdb/cockroach#84289, PR#92991). Clients with a
  session on the mute node itself wait until it is back; the balancer gives it no new ones, as it is not ready.

clusters:
  east:
    nodes: 5
    version: "24.1"
    storage: heap
    virtual_clusters:
      main: { ranges: 1 }

load:
  kv: { workload: kv, clients: 20, rate: 24/s, read_percent: 50, keys: 200, timeout: 60s }

timeline:
  - { at: 5s, id: send, one_way: { from: leaseholder(main.kv), to: others }, for: 20s }
  - { at: 40s, id: recv, one_way: { from: others, to: leaseholder(main.kv) }, for: 20s }

horizon: 70s

compare: { clusters.east.version: ["24.1", "25.2"] }

lockstep: true

expect:
  always: [raft_safety, single_leaseholder, tenant_isolation, no_lost_writes(kv), linearizable(kv)]
  sometimes: [lease_acquired]
  during send: { kv.unavailable: < 16.6s, kv.errors: 0 }
  during recv: { kv.unavailable: < 16.6s, kv.errors: 0 }
  within 5s of send: { kv.errors: 0 }
  within 5s of recv: { kv.errors: 0 }
  as_written:
    during send: { lease_acquired: at least 1 }
    during recv: { lease_acquired: at least 1 }
