// The frame around every page: header, tabs, prompt and fault menu.
import { html, useEffect } from './lib.js';
import { navigate, send, store } from './store.js';
import { address, Link } from './parts.js';
import { Slot } from './slots.js';
import { FaultMenu } from './faults.js';
import { Prompt } from './prompt.js';
import { pages } from './pages/index.js';

const SPEEDS = ['x0.1', 'x1', 'x10'];

function Picker({ state }) {
  // A virtual cluster that was refused has no option.
  const value = state.cluster === undefined ? '?' : state.cluster ?? '';
  return html`<label class="picker"><span>Virtual cluster</span>
    <select id="picker" value=${value} onChange=${event => navigate(address(event.target.value))}>
      ${value === '?' && html`<option key="?" value="?" disabled>Pick one</option>`}
      ${state.operator && html`<option key="" value="">All (overview)</option>`}
      ${state.names.map(name => html`<option key=${name} value=${name}>${name}</option>`)}
    </select></label>`;
}

function Clock({ state }) {
  return html`<p id="clock"><b>${state.time.toFixed(state.paused ? 6 : 1)} s</b>
    <span id="speed">${state.paused ? 'paused' : state.speed.replace(/^x/, '×')}</span></p>`;
}

function TimeControls({ state }) {
  const time = words => () => send(`\\time ${words}`);
  return html`<div class="toolbar" role="group" aria-label="Virtual time">
    <button id="pause" onClick=${time(state.paused ? 'resume' : 'pause')}>${state.paused ? 'Resume' : 'Pause'}</button>
    <button id="step" onClick=${time('step')}>Step</button>
    <span class="segments">${SPEEDS.map(speed => html`
      <button aria-pressed=${state.speed === speed} onClick=${time(speed)}>${speed.replace('x', '×')}</button>`)}</span>
    <button onClick=${time('run 60s')}>Run 60 s</button>
    <${Slot} name="toolbar" state=${state} />
  </div>`;
}

function Header({ state }) {
  return html`<header>
    <div class="bar">
      <${Link} href="/" class="brand"><img src="/web/icon.svg" alt="" width="24" height="24" />Biplane<//>
      <${Picker} state=${state} />
      <${Clock} state=${state} />
      ${state.operator && html`<${TimeControls} state=${state} />`}
      ${state.secure && html`<form class="account" action="/logout" method="post">
        <span>${state.user}</span><button id="logout">Log out</button></form>`}
    </div>
    ${state.cluster && html`<nav aria-label="Pages">${state.tabs.map(tab => html`
      <${Link} key=${tab.id} href=${address(state.cluster, tab.id)} aria-current=${tab.id === state.page ? 'page' : null}>${tab.title}<//>`)}
    </nav>`}
    ${store.offline && html`<p class="notice bad" role="alert">
      No answer from this port. If it belongs to a node that is down, paused or isolated, open the console's own port, which the demo's banner names.</p>`}
    <${Slot} name="notice" state=${state} />
    ${state.paused && state.step && html`<p id="last-step" class="notice" role="status">Last event: <code>${state.step}</code></p>`}
  </header>`;
}

export function Shell({ state }) {
  const title = state?.tabs?.find(tab => tab.id === state.page)?.title;
  const heading = [title, state?.cluster].filter(Boolean).join(' · ') || 'Console';
  useEffect(() => { document.title = `${heading} · Biplane`; }, [heading]);
  if (!state) return html`<p class="notice">${store.offline ? 'The demo does not answer.' : 'Connecting…'}</p>`;
  const Page = pages[state.page];
  return html`
    <a class="skip" href="#page" onClick=${event => { event.preventDefault(); document.getElementById('page').focus(); }}>Skip to the page</a>
    <${Header} state=${state} />
    <div class="body">
      <main id="page" tabindex="-1" data-page=${state.error ? null : state.page} data-cluster=${state.cluster}>
        <h1 class="unseen">${heading}</h1>
        ${state.error
          ? html`<section class="card refusal" role="alert"><h2>This page is not available</h2><p id="refusal">${state.error}</p></section>`
          : html`<${Page} key=${state.cluster} data=${state.data} state=${state} />`}
      </main>
      <${Slot} name="aside" state=${state} />
    </div>
    ${state.operator && html`<${Prompt} state=${state} />`}
    <${FaultMenu} />`;
}
