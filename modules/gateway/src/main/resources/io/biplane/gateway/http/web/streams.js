// What lies between the two clusters: each stream, its buttons, and what its last failover lost.
import { html } from './lib.js';
import { Badge } from './parts.js';
import { figure, send } from './store.js';
import { offer } from './faults.js';
import { count, number, prefix, short } from './format.js';

/** By the word of \stream: the button, and what the dialog says about it. */
const COMMANDS = {
  start: ['Set up replication', 'The standby copies the virtual cluster, and then follows its changes.'],
  failover: ['Fail over', 'The standby takes over as of its replicated time. Later writes are lost.'],
  switch: ['Planned failover', "The primary's service stops, and the standby takes over once it has the last write."],
  failback: ['Fail back', 'The old primary discards the writes that the failover lost, catches up, and takes over.'],
};

const STAGES = {
  NO_STREAM: ['no stream', 'idle'], INITIAL_SCAN: ['starting', 'warn'], FAILED_OVER: ['failed over', 'warn'], FAILED_BACK: ['failed back', 'idle'],
};

/** A job that retries still says 'replicating'. */
export const StreamStatus = ({ stream: { status, obstacle } }) => obstacle === null
  ? html`<${Badge} state=${status} />`
  : html`<${Badge} tone="bad" state="stalled" /> <span class="error">${obstacle}</span>`;

const Lag = ({ stream }) => stream && stream.lag !== null && html`<span>lag <b>${figure(`${number(stream.lag)} s`)}</b></span>`;

const Loss = ({ outcome: { failback, at, writes, lost_writes, rpo } }) => html`
  ${failback ? 'Failback' : 'Failover'} at ${number(at)} s: ${writes === 0 ? 'no client wrote before it.' : html`
    <b class=${lost_writes > 0 ? 'error' : null}>${count(lost_writes, 'confirmed write')} lost</b>${rpo > 0 && ` (RPO ${number(rpo)} s)`}.`}`;

/** The last failover, and the earlier ones that lost writes. */
const Outcomes = ({ outcomes }) => outcomes.filter(one => one.lost_writes > 0 || one === outcomes.at(-1)).map(outcome => html`
  <p key=${outcome.at} class="outcome"><span><${Loss} outcome=${outcome} />
    ${outcome.rto !== null && ` Clients waited ${number(outcome.rto)} s (RTO).`}
    ${outcome.unanswered && outcome === outcomes.at(-1) && ' No operation has succeeded there yet.'}</span></p>`);

function Pair({ pair: { name, from, to, stage, switching, outcomes, abandoned, both_served, offers }, stream, clusters }) {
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
    ${abandoned !== null && html`<p class="abandoned hint">${abandoned[0].toUpperCase()}${abandoned.slice(1)}.</p>`}
    <${Outcomes} outcomes=${outcomes} />
    ${both_served && html`<p class="warning both-served" role="status">Both sides take writes, and those in ${from} do not reach ${to}.</p>`}
    <div class="toolbar">${offers.map(command)}
      ${both_served && !switching && short(from) !== 'system' && html`<button key="stop" data-stream="stop" onClick=${() => send(`\\vc stop ${from}`)}>Stop ${from}</button>`}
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
