scenario: odd spaces that still parse
description: "Remarque : text may have them"
clusters:
  east: { nodes: 3 }
  west:
    nodes: 3
 horizon: 3s
