// The component of each page, by the id that the server's Page has. It gets { data, state }.
import { Metrics, Overview } from './overview.js';
import { Network, Nodes, Ranges, Replication, VirtualClusters } from './system.js';
import { Databases, Jobs, SqlActivity } from './sql.js';

export const pages = {
  overview: Overview,
  nodes: Nodes,
  metrics: Metrics,
  ranges: Ranges,
  network: Network,
  'virtual-clusters': VirtualClusters,
  replication: Replication,
  sql: SqlActivity,
  jobs: Jobs,
  databases: Databases,
};
