// The two planes at work: the overview of everything, and one virtual cluster's metrics.
import { html, useState } from '../lib.js';
import { Badge, Card, Events, Matrix, NodeTiles, Strip, Target } from '../parts.js';
import { Traffic } from '../charts.js';
import { ActiveFaults, offerVirtualCluster } from '../faults.js';
import { count, number, prefix, short } from '../format.js';

function Plane({ plane: { info, probes, leaseholders } }) {
  const started = info.service_mode === 'shared';
  return html`<div class="plane" data-plane=${info.name}>
    <p><${Target} onClick=${() => offerVirtualCluster(info, leaseholders)}>${short(info.name)}<//>
      <span class="muted">${started
        ? `${count(info.servers.length, 'SQL server')} · ${count(info.sessions, 'session')}`
        : `${info.data_state} · service ${info.service_mode === 'none' ? 'not started' : info.service_mode}`}</span></p>
    ${started && html`<${Strip} probes=${probes} />`}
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

function Cluster({ cluster: { name, virtualized, planes, nodes, network } }) {
  const [system, ...data] = planes;
  return html`<section class="card cluster" data-cluster=${name}>
    <h2 class=${name ? null : 'unseen'}>Cluster ${name}</h2>
    ${virtualized && html`<div class="layer data"><h3>Data planes ${data.length === 0 && html`<small>none yet</small>`}</h3>
      ${data.map(plane => html`<${Plane} key=${plane.info.id} plane=${plane} />`)}</div>`}
    <div class="layer control">
      <h3>${virtualized ? 'Control plane' : 'One plane, not virtualized'}</h3>
      ${system && html`<${Plane} plane=${system} />`}
      <${NodeTiles} nodes=${nodes} />
      ${nodes.length > 1 && html`<${Links} network=${network} />`}
    </div>
  </section>`;
}

const Streams = ({ streams }) => html`<div id="streams" class="streams">
  ${streams.length === 0 && html`<p class="muted">No replication stream. The demo's banner shows how to start one.</p>`}
  ${streams.map(({ name, status, lag }) => html`<p key=${name}>
    Stream into <b>${name}</b> <${Badge} state=${status} /> ${lag !== null && html`<span>lag <b>${number(lag)} s</b></span>`}</p>`)}
</div>`;

const ProbeNote = ({ planes }) => planes.some(plane => plane.probes.some(probe => probe.works === null))
  && html`<p class="muted hint">The probes behind these strips start with a load.</p>`;

export function Overview({ data: { clusters, charts, streams } }) {
  const planes = clusters.flatMap(cluster => cluster.planes);
  const served = planes.map(plane => plane.info).filter(info => info.servers.length > 0);
  const [first, second] = clusters;
  return html`<div class="overview">
    <div class="stack">
      <${Cluster} cluster=${first} />
      <${ActiveFaults} faults=${charts.faults} />
      ${second && html`<${Streams} streams=${streams} /><${Cluster} cluster=${second} />`}
      <${ProbeNote} planes=${planes} />
    </div>
    <div class="stack">
      <${Traffic} charts=${charts} streams=${streams} loadIn=${(served.find(info => !info.system) ?? served[0])?.name} />
      <${Events} />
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
    <${Traffic} charts=${charts} loadIn=${plane.info.system && state.default_target?.startsWith(prefix(plane.info.name)) ? state.default_target : plane.info.name} />
  </div>`;
}
