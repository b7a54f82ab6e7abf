// The panel of a lesson. The session holds its position; this only shows it and sends \lesson next.
import { html, useEffect, useRef, useState } from './lib.js';
import { addPanel } from './slots.js';
import { poll, post, send } from './store.js';

const PROGRESS = {
  WAITING: ['·', 'to do'], RUNNING: ['▸', 'running'], DONE: ['✓', 'done'], FAILED: ['✕', 'failed'], UNANSWERED: ['?', 'no answer'],
};

/** Backticks mark code. Everything stays text. */
const Text = ({ of }) => of.split('`').map((part, i) => i % 2 ? html`<code>${part}</code>` : part);

const Paragraphs = ({ of }) => of.map(paragraph => html`<p><${Text} of=${paragraph} /></p>`);

const Question = ({ prediction }) => html`<fieldset id="lesson-question">
  <legend><b>Predict</b> <${Text} of=${prediction.question} /></legend>
  ${prediction.choices.map((choice, i) => html`
    <label><input type="radio" name="guess" value=${i + 1} required /><span><${Text} of=${choice} /></span></label>`)}
</fieldset>`;

const Acts = ({ acts }) => html`<ol id="lesson-acts">${acts.map(({ text, progress, output }) => html`
  <li class=${progress.toLowerCase()}>
    <i role="img" aria-label=${PROGRESS[progress][1]}>${PROGRESS[progress][0]}</i>
    <div><code>${text}</code>${output && html`<pre>${output}</pre>`}</div>
  </li>`)}</ol>`;

function Guess({ prediction: { guess, measured } }) {
  const right = guess !== null && guess === measured;
  return html`<dl id="lesson-guess" class=${right ? 'right' : null}>
    <div><dt>Your guess</dt><dd><${Text} of=${guess ?? 'None'} /></dd></div>
    <div><dt>${right ? '✓ The run agrees' : '→ The run says'}</dt><dd><${Text} of=${measured ?? 'None of the choices'} /></dd></div>
  </dl>`;
}

const Values = ({ values }) => html`<dl id="lesson-values">${values.map(({ label, value, unmet }) => html`<div>
  <dt>${label}</dt><dd class=${value.length > 24 ? 'long' : null}>${value}</dd>
  ${unmet !== null && html`<dd class="long error">✕ The lesson expects ${unmet}</dd>`}</div>`)}</dl>`;

const Reading = ({ page }) => html`
  <${Paragraphs} of=${page.explanation} />
  ${page.prediction && html`<${Question} prediction=${page.prediction} />`}
  ${page.acts.length > 0 && html`<details><summary>What this step will do</summary><${Acts} acts=${page.acts} /></details>`}`;

const Running = ({ page }) => html`
  ${page.prediction?.guess && html`<p>Your guess: <b><${Text} of=${page.prediction.guess} /></b></p>`}
  <${Acts} acts=${page.acts} />`;

const Result = ({ page }) => html`
  ${page.prediction && html`<p class="muted"><${Text} of=${page.prediction.question} /></p><${Guess} prediction=${page.prediction} />`}
  <${Values} values=${page.values} />
  ${(page.stop !== null || page.values.some(value => value.unmet !== null)) && html`<p id="lesson-problem">
    <b><${Text} of=${page.stop ?? 'This run differs from the one that the lesson describes.'} /></b>
    ${' '}Perhaps something else was done to the cluster. You can go on, or rewind.</p>`}
  <${Paragraphs} of=${page.conclusion} />
  <details><summary>What this step did</summary><${Paragraphs} of=${page.explanation} /><${Acts} acts=${page.acts} /></details>`;

const BODIES = { READING: Reading, RUNNING: Running, RESULT: Result, EXERCISE: Reading };

function Controls({ page, paused }) {
  if (page.phase === 'EXERCISE') {
    return html`<button type="button" class="primary" onClick=${() => document.getElementById('line').focus()}>Go to the prompt</button>`;
  }
  if (page.phase === 'RUNNING') {
    return paused
      ? html`<button type="button" class="primary" onClick=${() => send('\\time resume')}>Resume</button>`
      : html`<span class="muted">Running. Watch the charts.</span>`;
  }
  const runs = page.phase === 'READING' && page.acts.length > 0;
  return html`<button id="lesson-next" class="primary">${runs ? 'Run this step' : 'Next'}</button>
    ${paused && html`<small>Time is paused while you read.</small>`}`;
}

/** One phase of one step. It is made afresh for the next, which drops the guess and the scroll position. */
function Page({ page, paused, takesFocus }) {
  const heading = useRef();
  const isSent = useRef(false);
  const [failure, fail] = useState(null);
  useEffect(() => { if (takesFocus) heading.current.focus(); }, []);
  const next = async event => {
    event.preventDefault();
    if (isSent.current) return;
    isSent.current = true;
    try {
      await post('console', `\\lesson next ${new FormData(event.target).get('guess') ?? ''}`);
      poll();
    } catch (refusal) {
      isSent.current = false;
      fail(refusal.message);
    }
  };
  const Body = BODIES[page.phase];
  return html`<form onSubmit=${next} data-step=${page.number} data-phase=${page.phase}>
    <div class="lesson-text">
      <h2 ref=${heading} tabindex="-1">${page.title}${page.phase === 'RESULT' && html`<span class="unseen">: result</span>`}</h2>
      <${Body} page=${page} />
      ${failure && html`<p class="error" role="alert">${failure}</p>`}
    </div>
    <div class="lesson-controls"><${Controls} page=${page} paused=${paused} /></div>
  </form>`;
}

function Lesson({ state }) {
  const panel = useRef();
  const page = state.extras.lesson;
  if (!page) return null;
  // Read before the old page is removed. Who is typing at the prompt keeps the focus.
  const takesFocus = document.activeElement === document.body || panel.current?.contains(document.activeElement);
  return html`<aside id="lesson" ref=${panel} aria-label="Lesson">
    <div class="lesson-head">
      <p><b>${page.lesson}</b><span>${page.number} of ${page.count}</span></p>
      <progress max=${page.count} value=${page.number} aria-label="Progress" />
    </div>
    <${Page} key="${state.feed.epoch} ${page.number} ${page.phase}" page=${page} paused=${state.paused} takesFocus=${takesFocus} />
  </aside>`;
}

addPanel('aside', Lesson);
