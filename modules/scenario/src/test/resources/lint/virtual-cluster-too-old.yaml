scenario: a virtual cluster that no binary of its cluster serves
clusters:
  east: { version: "25.2", virtual_clusters: { main: {}, old: { version: "23.2" } } }
