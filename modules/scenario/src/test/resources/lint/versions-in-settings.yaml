scenario: settings that no statement could have set
clusters:
  east:
    version: "25.2"
    settings: { cluster.preserve_downgrade_option: "25.4", version: "24.3" }
    virtual_clusters:
      main: { version: "24.3", settings: { cluster.preserve_downgrade_option: "24.3" } }
      other: { version: "24.3", settings: { cluster.preserve_downgrade_option: "25.2" } }
