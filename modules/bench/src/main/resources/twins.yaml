# yaml-language-server: $schema=../../../../../docs/scenario.schema.json
scenario: two clusters with the same names, for planted bugs
description: >-
  Nodes, virtual clusters and ranges of both are called alike, and nothing of one may reach the other.

clusters:
  east: { nodes: 3, storage: heap }
  west: { nodes: 3, storage: heap }

horizon: 2s

expect:
  always: [cluster_isolation]
