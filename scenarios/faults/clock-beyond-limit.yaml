# yaml-language-server: $schema=../../docs/scenario.schema.json
scenario: clocks beyond the limit, with and without the node's own end
description: >-
  Up to two of seven clocks are wrong by more than max_offset (500 ms): drifting across the limit, 10 s behind, eight hours
  ahead, and two 10 s ahead alike. The odd nodes, whose clocks go wrong, lead neither the liveness nor the meta range, and hold
  the tables' leases, which is where a wrong clock does harm. No other clock follows in either variant. With the check,
  as by default, each such node finds itself more than 400 ms from at least half of its peers and ends itself within a
  second, long before anybody else may take its leases; no answer is wrong. It stays down until its clock is right again.
  Without it (--disable-max-offset-check) a node whose clock has jumped back goes on to answer reads under leases that
  others hold by then, and clients read what was overwritten.

clusters:
  east:
    nodes: 7
    version: "24.1"
    storage: heap
    replication: 7
    virtual_clusters:
      main: { ranges: 3 }

clocks: { max_offset: 500ms, max_offset_check: true }

load:
  kv: { workload: kv, clients: 14, rate: 20/s, read_percent: 60, keys: 12, timeout: 10s }
  # Begins when the leases of n5 are another's, 6 s after its jump at most. A write at n5 hangs while it refuses all it hears, and
  # with it its client and all reads of its key; begun earlier, few readers would be left there to meet what others write.
  near: { workload: kv, clients: 105, rate: 200/s, read_percent: 90, keys: 10, from: 8200ms, until: 10s, timeout: 10s }

timeline:
  - { at: 500ms, id: liveness-aside, transfer_lease: { range: system.liveness, to: n2 } }
  - { at: 500ms, id: meta-aside, transfer_lease: { range: system.meta, to: n4 } }
  - { at: 500ms, id: to-n3, transfer_lease: { range: main.kv/1, to: n3 } }
  - { at: 500ms, id: to-n5, transfer_lease: { range: main.kv/2, to: n5 } }
  - { at: 500ms, id: to-n7, transfer_lease: { range: main.kv/3, to: n7 } }
  - { at: 500ms, id: near-1, transfer_lease: { range: main.near/1, to: n5 } }
  - { at: 500ms, id: near-2, transfer_lease: { range: main.near/2, to: n5 } }
  - { at: 500ms, id: near-3, transfer_lease: { range: main.near/3, to: n5 } }

  # With its clock behind, n5 refuses the answer that brings it the descriptors: it has to have run a statement before.
  # Clients that log in alone go to the nodes in turn; among those of near, all may miss n5. Each has asked once by now.
  - { at: 725ms, id: spread, connection_storm: { load: kv } }

  # 270 ms a second: across 400 ms after 1.5 s. A probe, one a second, sees that, and has it confirmed before the end, though it
  # waits 400 ms for n5. Then the clock falls behind.
  - { at: 1500ms, id: drifts, clock_skew: { node: n3, drift: 270000ppm }, for: 3s }
  - { after: drifts, id: back, clock_skew: { node: n3, drift: -220000ppm }, for: 3s }
  - { after: back, id: drifts-again, restart: n3 }

  - { at: 2s, id: behind, clock_jump: { node: n5, by: -10s }, for: 9s }
  - { after: behind, id: behind-again, restart: n5 }

  - { at: 10s, id: far, clock_jump: { node: n7, by: +8h }, for: 1500ms }
  - { after: far, id: far-again, restart: n7 }

  # A quiet range that one of them leads wakes when they are back, at 15 s, and has a leader an election timeout later, 4 s
  # at most. Requests find it after one more pause, of about 1 s: the run has to last that long, or they count as errors.
  - { at: 13s, id: two, clock_jump: { node: [n3, n5], by: +10s }, for: 1500ms }
  - { after: two, id: two-again, restart: [n3, n5] }

warmup: 500ms
horizon: 20s

compare: { clocks.max_offset_check: [true, false] }

lockstep: true

expect:
  always:
    - raft_safety
    - tenant_isolation
    - linearizable(kv) with max_offset_check=true
    - linearizable(near) with max_offset_check=true
    - no_lost_writes(kv) with max_offset_check=true
    - no_lost_writes(near) with max_offset_check=true
  sometimes: [clock_refused, lease_acquired]
  before drifts: { kv.errors: 0, kv.p50: < 10ms }
  overall with max_offset_check=false: { clock_stopped: 0 }
  after two-again with max_offset_check=true: { kv.errors: 0 }
  as_written:
    always:
      - not linearizable(near) with max_offset_check=false
      - not single_leaseholder with max_offset_check=false
    overall with max_offset_check=true: { clock_stopped: at least 6 }
