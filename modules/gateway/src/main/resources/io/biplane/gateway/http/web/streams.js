// What lies between the two clusters: each stream, its buttons, and what its last failover lost.
import { html } from './lib.js';
import { Badge } from './parts.js';
import { offer } from './faults.js';
import { count, number, prefix } from './format.js';

/** By the word of \stream: the button, and what the dialog says about it. */
const COMMANDS = {
  start: ['Set up replication', 'The standby copies the virtual cluster, and then follows its changes.'],
  failover: ['Fail over', 'The standby takes over as of its replicated time. Later writes are lost.'],
  switch: ['Planned failover', 'Clients wait until the standby has their last write. Nothing is lost.'],
  failback: ['Fail back', 'The old primary discards the writes that the failover lost, catches up, and takes over.'],
};

const STAGES = {
  NO_STREAM: ['no stream', 'idle'], INITIAL_SCAN: ['starting', 'warn'], FAILED_OVER: ['failed over', 'warn'], FAILED_BACK: ['failed back', 'idle'],
};

/** A job that retries still says 'replicating'. */
export const StreamStatus = ({ stream: { status, obstacle } }) => obstacle === null
  ? html`<${Badge} state=${status} />`
  : html`<${Badge} tone="bad" state="stalled" /> <span class="error">${obstacle}</span>`;

const Lag = ({ stream }) => stream && stream.lag !== null && html`<span>lag <b>${number(stream.lag)} s</b></span>`;

const Outcome = ({ outcome: { at, writes, lost_writes, rpo, rto, unanswered } }) => html`<p class="outcome">
  <span>Failover at ${number(at)} s: ${writes === 0 ? 'no load wrote before it, so no lost writes were counted.' : html`
    <b class=${lost_writes > 0 ? 'error' : null}>${count(lost_writes, 'confirmed write')} lost</b>${rpo > 0 && ` (RPO ${number(rpo)} s)`}.`}
  ${rto !== null && ` Clients waited ${number(rto)} s (RTO).`}${unanswered && ' No operation has succeeded there yet.'}</span></p>`;

function Pair({ pair: { name, from, to, stage, switching, outcome, offers }, stream, clusters }) {
  const source = prefix(from);
  const isDown = cluster => cluster.nodes.every(node => node.state === 'down');
  const down = clusters.filter(isDown);
  const command = ({ word, sql }) => {
    const [label, note] = COMMANDS[word];
    return html`<button key=${word} data-stream=${word} aria-haspopup="dialog" class=${word === 'switch' ? null : 'primary'}
      onClick=${() => offer(label, note, [{ label, line: `\\stream ${word} ${name}`, sql }])}>${label}</button>`;
  };
  const fault = (verb, label, cluster) => html`<button key=${verb + cluster} data-stream=${verb} aria-haspopup="dialog"
    onClick=${() => offer(label, '', [{ label, line: `\\fault ${verb} ${cluster}all_nodes` }])}>${label}</button>`;
  const isRunning = stream && stream.status !== 'ended' && ['INITIAL_SCAN', 'REPLICATING'].includes(stage);
  const [state, tone] = STAGES[stage] ?? ['ended', 'idle'];
  return html`<div class="pair" data-stage=${stage} data-switching=${switching}>
    <p><b>${from} → ${to}</b>
      ${isRunning ? html`<${StreamStatus} stream=${stream} /><${Lag} stream=${stream} />` : html`<${Badge} state=${state} tone=${tone} />`}
      ${switching && html`<span class="muted">${switching} in progress…</span>`}</p>
    ${outcome && html`<${Outcome} outcome=${outcome} />`}
    <div class="toolbar">${offers.map(command)}
      ${stage === 'REPLICATING' && !switching && down.length === 0 && fault('kill', `Kill ${source.slice(0, -1)}`, source)}
      ${down.map(cluster => fault('restart', `Restart ${cluster.name}`, `${cluster.name}.`))}</div>
  </div>`;
}

export function Streams({ streams, pairs, clusters }) {
  const unpaired = streams.filter(stream => !pairs.some(pair => [pair.from, pair.to].includes(stream.name)));
  return html`<div id="streams" class="streams">
    ${pairs.map(pair => html`<${Pair} key=${pair.name} pair=${pair} clusters=${clusters} stream=${streams.find(stream => stream.name === pair.to)} />`)}
    ${unpaired.map(stream => html`<p key=${stream.name}>Stream into <b>${stream.name}</b> <${StreamStatus} stream=${stream} /><${Lag} stream=${stream} /></p>`)}
  </div>`;
}
