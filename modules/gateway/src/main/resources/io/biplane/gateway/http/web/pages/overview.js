// The two planes at work: the overview of everything, and one virtual cluster's metrics.
import { html, useState } from '../lib.js';
import { address, Badge, Card, Events, Link, Matrix, NodeTiles, regionsOf, Strip, Target } from '../parts.js';
import { Traffic } from '../charts.js';
import { ActiveFaults, offerVirtualCluster } from '../faults.js';
import { Streams } from '../streams.js';
import { count, prefix, short } from '../format.js';

function Plane({ plane: { info, probes, leaseholders }, brief }) {
  const started = info.service_mode === 'shared';
  return html`<div class="plane" data-plane=${info.name}>
    <p><${Target} onClick=${() => offerVirtualCluster(info, leaseholders)}>${short(info.name)}<//>
      <span class="muted" hidden=${brief && info.system}>${started
        ? `${brief ? '' : `${count(info.servers.length, 'SQL server')} · `}${count(info.sessions, 'session')}`
        : `${info.data_state} · service ${info.service_mode === 'none' ? 'not started' : info.service_mode}`}</span></p>
    ${started && html`<${Strip} probes=${probes} brief=${brief} />`}
  </div>`;
}

function Links({ network }) {
  const [open, setOpen] = useState(false);
  const harmed = network.links.flat().filter(link => link.loss > 0 || link.slowed).length;
  return html`<details onToggle=${event => setOpen(event.target.open)}>
    <summary>Links between nodes ${harmed > 0 && html`<${Badge} tone="bad" state="${harmed} impaired" />`}</summary>
    ${open && html`<${Matrix} network=${network} />`}
  </details>`;
}

/** `brief` leaves room for a second cluster, and `briefPlanes` for the nodes. */
function Cluster({ cluster: { name, virtualized, balancer, planes, nodes, network }, brief, briefPlanes = brief }) {
  const [system, ...data] = planes;
  const heading = brief ? 'unseen' : null;
  return html`<section class="card cluster ${brief ? 'brief' : ''}" data-cluster=${name}>
    <h2 class=${name ? null : 'unseen'}>Cluster ${name}</h2>
    <${Link} class="ranges" href=${address(name ? `${name}.system` : 'system', 'ranges')}>Ranges<//>
    ${virtualized && (data.length > 0 || !brief) && html`<div class="layer data">
      <h3 class=${heading}>Data planes ${data.length === 0 && html`<small>none yet</small>`}</h3>
      ${data.map(plane => html`<${Plane} key=${plane.info.id} plane=${plane} brief=${briefPlanes} />`)}</div>`}
    <div class="layer control">
      <h3 class=${heading}>${virtualized ? 'Control plane' : 'One plane, not virtualized'}</h3>
      ${system && html`<${Plane} plane=${system} brief=${briefPlanes} />`}
      ${balancer !== null && nodes.some(node => node.state !== 'down') && html`<p class="warning balancer">${balancer[0].toUpperCase()}${balancer.slice(1)}.</p>`}
      <${NodeTiles} nodes=${nodes} />
      ${nodes.length > 1 && html`<${Links} network=${network} />`}
    </div>
  </section>`;
}

const ProbeNote = ({ planes }) => planes.some(plane => plane.probes.some(probe => probe.works === null))
  && html`<p class="muted hint">The probes behind these strips start with a load.</p>`;

export function Overview({ data: { clusters, charts, streams, pairs }, state }) {
  const planes = clusters.flatMap(cluster => cluster.planes);
  const served = planes.map(plane => plane.info).filter(info => info.servers.length > 0);
  const [first, second] = clusters;
  // Beside a lesson, or with many nodes, the clusters need their whole column.
  const hasRoom = !state.extras.lesson && first.nodes.length <= 6;
  return html`<div class="overview filling">
    <div class="stack">
      <${Cluster} cluster=${first} brief=${!!second} briefPlanes=${!!second || (!!state.extras.lesson && regionsOf(first.nodes).length > 1)} />
      ${second && html`<${Streams} streams=${streams} pairs=${pairs} clusters=${clusters} /><${Cluster} cluster=${second} brief />`}
      <${ActiveFaults} faults=${charts.faults} />
      ${!second && html`<${ProbeNote} planes=${planes} />`}
      ${hasRoom && html`<${Events} />`}
    </div>
    <div class="stack">
      <${Traffic} charts=${charts} streams=${streams} loadIn=${(served.find(info => !info.system) ?? served[0])?.name} />
      ${!hasRoom && html`<${Events} />`}
    </div>
  </div>`;
}

export function Metrics({ data: { plane, charts }, state }) {
  return html`<div class="overview">
    <div class="stack">
      <${Card} title="What works now"><${Plane} plane=${plane} /><${ProbeNote} planes=${[plane]} /><//>
      <${ActiveFaults} faults=${charts.faults} />
      ${state.admin && html`<${Events} />`}
    </div>
    <${Traffic} charts=${charts} loadIn=${plane.info.system && state.names.includes(state.default_target) && state.default_target.startsWith(prefix(plane.info.name)) ? state.default_target : plane.info.name} />
  </div>`;
}
