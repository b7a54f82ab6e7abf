// The pages of the system virtual cluster.
import { html } from '../lib.js';
import { Badge, Card, Matrix, RangeStats, Region, regionsOf, Table, Target } from '../parts.js';
import { FaultLanes, LagChart, WindowPicker } from '../charts.js';
import { ActiveFaults, offerNode, offerVirtualCluster } from '../faults.js';
import { figure } from '../store.js';
import { StreamStatus } from '../streams.js';
import { nodeState, number, short } from '../format.js';

export const Nodes = ({ data: { nodes, range_states } }) => html`
  <${RangeStats} states=${range_states}
    before=${[['Live nodes', `${nodes.filter(node => node.state === 'live').length} of ${nodes.length}`]]} />
  <${Card} title="Nodes"><${Table} id="nodes" rows=${nodes} rowKey=${node => node.name} columns=${[
    ['Node', node => html`<${Target} data-node=${node.name} onClick=${() => offerNode(node)}>${node.name}<//>`],
    ['State', node => html`<${Badge} state=${nodeState(node.state)} />`],
    ...(regionsOf(nodes).length > 1 ? [['Region', node => html`<${Region} name=${node.region} regions=${regionsOf(nodes)} />`]] : []),
    ['Zone', node => node.place],
    ['Release', node => node.version],
    ['Leases', node => node.leases, 'number'],
    ['Raft leaders', node => node.leaders, 'number'],
    ['Replicas', node => node.replicas, 'number'],
  ]} /><//>`;

/** Every node has a place in each row, and the places wrap, so that none is hidden. */
const Replicas = ({ range, nodes }) => html`<span class="replicas">${nodes.map(({ name, state }) => {
  const holds = range.leaseholder === name;
  const leads = range.leader === name;
  if (!holds && !range.replicas.includes(name)) return html`<span class="replica absent"></span>`;
  const votes = !range.non_voters.includes(name);
  const words = [holds ? 'leaseholder' : votes ? 'replica' : 'non-voting replica', leads && 'Raft leader', state === 'down' && 'down'].filter(Boolean).join(', ');
  return html`<span class="replica ${holds ? 'holder' : ''} ${votes ? '' : 'non-voter'} ${state === 'down' ? 'down' : ''}" data-node=${name} title=${words}>
    ${short(name)}${leads && html`<i aria-hidden="true">★</i>`}<span class="unseen"> ${words};</span></span>`;
})}</span>`;

function ReplicasByRegion({ range, nodes }) {
  const regions = regionsOf(nodes);
  return regions.length <= 1 ? html`<${Replicas} range=${range} nodes=${nodes} />` : html`<span class="places">${regions.map(region => html`
    <span data-place=${region.name}><small>${region.name}</small><${Replicas} range=${range} nodes=${region.nodes} /></span>`)}</span>`;
}

export const Ranges = ({ data: { nodes, ranges } }) => html`
  <${Card} title="Ranges and leases" tools=${html`<p class="legend">
      <span class="replica holder">leaseholder</span><span class="replica">replica</span>
      ${ranges.some(range => range.non_voters.length > 0) && html`<span class="replica non-voter">non-voting</span>`}
      <span class="replica down">node down</span><span>★ Raft leader</span></p>`}>
    <${Table} id="ranges" rows=${ranges} rowKey=${range => range.id} columns=${[
      ['Range', range => html`<b>${range.id}</b>`],
      ['Starts at', range => html`<code>${range.start}</code>`],
      ['Belongs to', range => range.role || range.virtual_cluster || (range.start.startsWith('/Tenant') ? 'unused' : 'system')],
      ['State', range => html`<${Badge} state=${range.state} />`],
      ['Replicas', range => html`<${ReplicasByRegion} range=${range} nodes=${nodes} />`, 'wide'],
    ]} />
  <//>`;

export const Network = ({ data, state }) => html`
  <${ActiveFaults} faults=${data.faults} />
  <${Card} title="Network" note="mean round trip in ms; a row sends, a column receives">
    <${Matrix} network=${data} />
    ${state.operator && html`<p class="muted hint">Choose a link to cut, delay, damage or heal it. The arrow keys move between links.</p>`}
  <//>`;

export const VirtualClusters = ({ data }) => html`
  <${Card} title="Virtual clusters"><${Table} id="virtual-clusters" rows=${data} rowKey=${row => row.id} columns=${[
    ['Name', row => html`<${Target} onClick=${() => offerVirtualCluster(row)}>${short(row.name)}<//>`],
    ['Id', row => row.id],
    ['Role', row => (row.system ? 'control plane' : 'data plane') + (row.default_target ? ', default target' : '')],
    ['Data state', row => html`<${Badge} state=${row.data_state} />`],
    ['Service mode', row => html`<${Badge} state=${row.service_mode} />`],
    ['Version', row => row.version || '–'],
    ['SQL servers', row => row.servers.length, 'number'],
    ['KV requests', row => number(row.let_through), 'number'],
    ['Unauthorized', row => number(row.turned_away), 'number'],
  ]} /><//>`;

export const Replication = ({ data: { streams, range_states, charts } }) => html`
  <${RangeStats} states=${range_states} />
  <${Card} title="Streams into this cluster" tools=${streams.length > 0 && html`<${WindowPicker} />`}>
    <${Table} id="streams" rows=${streams} rowKey=${stream => stream.name}
      empty="No virtual cluster is replicated into this cluster. A stream is listed on its standby." columns=${[
        ['Virtual cluster', stream => html`<b>${stream.name}</b>`],
        ['Status', stream => html`<${StreamStatus} stream=${stream} />`],
        ['Lag', stream => stream.lag === null ? '–' : figure(`${number(stream.lag)} s`), 'number'],
      ]} />
    ${streams.length > 0 && html`<${FaultLanes} charts=${charts} /><${LagChart} charts=${charts} streams=${streams} />`}
  <//>`;
