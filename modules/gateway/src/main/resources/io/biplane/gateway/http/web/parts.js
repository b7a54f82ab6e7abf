// Small components that several pages share. A state always has a word or a sign beside its colour.
import { html } from './lib.js';
import { navigate, refetch, store } from './store.js';
import { offerLink, offerNode, offerRegion } from './faults.js';
import { count, millis, nodeState, number, short } from './format.js';

const SIGNS = { good: '✓', bad: '✕', warn: '!', idle: '–' };

const TONES = {
  good: ['live', 'healthy', 'ready', 'shared', 'succeeded', 'replicating', 'running', 'active'],
  bad: ['down', 'unavailable', 'failed', 'replication error'],
  idle: ['none', 'idle', 'ended', 'canceled', 'decommissioned'],
};

const toneOf = state => Object.keys(TONES).find(tone => TONES[tone].includes(state)) ?? 'warn';

export const address = (cluster, page) =>
  cluster ? `/?${new URLSearchParams({ cluster, ...(page && { page }) })}` : '/?view=overview';

export function Link({ href, children, ...attributes }) {
  const follow = event => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate(href);
  };
  return html`<a href=${href} onClick=${follow} ...${attributes}>${children}</a>`;
}

export const Badge = ({ state, tone = toneOf(state) }) =>
  html`<span class="badge ${tone}"><i aria-hidden="true">${SIGNS[tone]}</i>${state}</span>`;

export const Card = ({ title, note, tools, id, children }) => html`<section class="card" id=${id}>
  <div class="card-head"><h2>${title} ${note && html`<small>${note}</small>`}</h2>${tools}</div>
  ${children}
</section>`;

export const Stats = ({ items }) => html`<dl class="stats">${items.map(([label, value]) => html`
  <div class="card"><dt>${label}</dt><dd>${value}</dd></div>`)}</dl>`;

export const RangeStats = ({ states, before = [] }) => html`<${Stats} items=${[
  ...before,
  ['Ranges', states.length],
  ['Under-replicated', states.filter(state => state === 'under-replicated').length],
  ['Unavailable', states.filter(state => state === 'unavailable').length],
]} />`;

/** A column is [title, row => content, class]. On a narrow screen each row becomes a block. */
export function Table({ columns, rows, rowKey, empty, id }) {
  if (rows.length === 0) return html`<p class="empty">${empty}</p>`;
  return html`<table class="list" id=${id}>
    <thead><tr>${columns.map(([title, , kind]) => html`<th scope="col" class=${kind}>${title}</th>`)}</tr></thead>
    <tbody>${rows.map(row => html`<tr key=${rowKey(row)}>${columns.map(([title, cell, kind]) => html`
      <td class=${kind} data-title=${title}><span>${cell(row)}</span></td>`)}</tr>`)}</tbody>
  </table>`;
}

/** A button for operators, who may inject faults, and plain text for others. */
export const Target = ({ onClick, class: kind = 'name', children, ...attributes }) => store.state.operator
  ? html`<button class=${kind} aria-haspopup="dialog" onClick=${onClick} ...${attributes}>${children}</button>`
  : html`<span class=${kind}>${children}</span>`;

/** Each region as { name, nodes }. */
export const regionsOf = nodes => [...Map.groupBy(nodes, node => node.region)].map(([name, own]) => ({ name, nodes: own }));

export const Region = ({ name, regions }) => html`<${Target} data-region=${name} title=${name}
  onClick=${() => offerRegion(regions.find(region => region.name === name), regions.map(region => region.name).filter(other => other !== name))}>${name}<//>`;

function Tile({ node, hasVersion }) {
  const isNotLive = node.state === 'unavailable';
  const state = isNotLive ? 'not live' : node.state;
  const details = [isNotLive ? 'running' : hasVersion && `v${node.version}`, node.state !== 'down' && count(node.leases, 'lease')];
  return html`<${Target} class="tile ${toneOf(state)}" data-node=${node.name} title=${nodeState(node.state)} onClick=${() => offerNode(node)}>
    <b>${short(node.name)}</b><${Badge} state=${state} />
    <small>${details.filter(Boolean).join(' · ') || count(0, 'lease')}</small>
  <//>`;
}

/** A region's column is narrow, so its tiles name their releases only if those differ. */
export function NodeTiles({ nodes }) {
  const regions = regionsOf(nodes);
  const hasVersion = regions.length === 1 || nodes.some(node => node.version !== nodes[0].version);
  const tiles = own => html`<div class="tiles">${own.map(node => html`<${Tile} key=${node.name} node=${node} hasVersion=${hasVersion} />`)}</div>`;
  return regions.length <= 1 ? tiles(nodes) : html`<div class="regions">${regions.map(({ name, nodes }) => html`
    <div key=${name} class="region" role="group" aria-label="Region ${name}"><${Region} name=${name} regions=${regions} />${tiles(nodes)}</div>`)}</div>`;
}

/** One entry for probes that all agree, and otherwise those that fail. */
function summary(probes) {
  const [first] = probes;
  if (probes.some(probe => probe.works !== first.works)) return probes.filter(probe => probe.works === false);
  return [{ ...first, label: first.works === null ? 'not probed' : first.works ? 'all working' : 'all failing' }];
}

/** What works in a plane right now. */
export const Strip = ({ probes, brief }) => html`<ul class="strip">${(brief ? summary(probes) : probes).map(({ label, works, failure }) => {
  const tone = works === null ? 'idle' : works ? 'good' : 'bad';
  const words = works === null ? 'not probed' : works ? 'works' : `fails: ${failure}`;
  return html`<li key=${label} class="badge ${tone}" title=${words} data-probe=${label} data-works=${String(works)}>
    <i aria-hidden="true">${SIGNS[tone]}</i>${label}<span class="unseen"> ${words}</span></li>`;
})}</ul>`;

function linkState({ loss, slowed, round_trip }, isUp) {
  if (!isUp) return ['idle', '–', 'a node is down'];
  if (loss >= 1) return ['bad', 'cut', 'cut'];
  if (loss > 0) return ['warn', `${number(100 * loss)}%`, `loses ${number(100 * loss)}% of packets`];
  return slowed ? ['warn', 'lag', 'slowed by a fault'] : ['plain', number(round_trip), `round trip ${millis(round_trip)}`];
}

/** One tab stop; the arrow keys move between the links. */
function moveInMatrix(event) {
  const [down, right] = { ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1] }[event.key] ?? [];
  const cell = event.target.closest('td');
  if (down === undefined || !cell) return;
  event.preventDefault();
  const at = steps => event.currentTarget.rows[cell.parentNode.rowIndex + steps * down]
    ?.cells[cell.cellIndex + steps * right]?.querySelector('button');
  (at(1) ?? at(2))?.focus();
}

const RegionHeads = ({ regions }) => regions.length > 1 && html`<tr><td></td>${regions.map(({ name, nodes }) => html`
  <th class="of-region" scope="col" colspan=${nodes.length} title=${name}>${name}</th>`)}</tr>`;

export const Matrix = ({ network: { nodes, links, faults } }) => html`<table class="matrix" onKeyDown=${moveInMatrix}>
  <thead><${RegionHeads} regions=${regionsOf(nodes)} /><tr><td></td>${nodes.map(node => html`<th scope="col">${short(node.name)}</th>`)}</tr></thead>
  <tbody>${nodes.map((from, row) => html`<tr key=${from.name}><th scope="row">${short(from.name)}</th>${nodes.map((to, column) => {
    if (from === to) return html`<td></td>`;
    const [tone, text, words] = linkState(links[row][column], from.state !== 'down' && to.state !== 'down');
    return html`<td><${Target} class="link ${tone}" data-link="${from.name} ${to.name}" aria-label="${from.name} to ${to.name}: ${words}"
      tabindex=${row === 0 && column === 1 ? 0 : -1} onClick=${() => offerLink(from.name, to.name, faults.filter(fault => links[row][column].faults.includes(fault.step)))}>${text}<//></td>`;
  })}</tr>`)}</tbody>
</table>`;

const EVENT_TONES = { fault: 'bad', failing: 'bad', healed: 'good', working: 'good' };

export const Events = () => html`<${Card} title="Events" id="events" tools=${html`
    <label class="check"><input id="routine" type="checkbox" checked=${store.routine}
      onChange=${event => refetch({ routine: event.target.checked })} />Show routine events</label>`}>
  ${store.events.length === 0 ? html`<p class="empty">Nothing has happened yet.</p>` : html`
    <ol class="events" tabindex="0" aria-label="Events, newest first">${store.events.toReversed().map(event => html`
      <li key=${event.number} class="${event.kind} ${EVENT_TONES[event.kind] ?? ''}">
        <time>${event.time.toFixed(1)} s</time><i aria-hidden="true">${SIGNS[EVENT_TONES[event.kind]]}</i><span>${event.text}</span>
      </li>`)}</ol>`}
<//>`;
