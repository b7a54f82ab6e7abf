// The panel of a lesson. The session holds its position; this only shows it and sends \lesson lines.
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

const VERDICTS = { UNCHECKED: 'The exercise has not been checked.', NOT_YET: '✕ Not solved yet.', SOLVED: '✓ Solved.' };

const Verdict = ({ exercise }) => html`<p id="lesson-verdict" class=${exercise.verdict.toLowerCase()} data-checks=${exercise.checks}>${VERDICTS[exercise.verdict]}</p>`;

function Goal({ goal: { label, expected, value, reached, correction } }) {
  const [sign, words, tone] = reached === null ? ['·', 'not checked', 'waiting'] : reached ? ['✓', 'reached', 'done'] : ['✕', 'missed', 'failed'];
  return html`<li class=${tone}><i role="img" aria-label=${words}>${sign}</i><div>
    ${label}: <b>${value ?? expected}</b>${reached === false && html` <span class="muted">(goal: ${expected})</span>`}
    ${correction && html`<p class="error"><${Text} of=${correction} /></p>`}</div></li>`;
}

function Exercise({ page: { explanation, exercise } }) {
  const { goals, running, stop, hint, answer, checks } = exercise;
  const result = useRef();
  useEffect(() => { if (checks > 0) result.current.scrollIntoView({ block: 'nearest' }); }, [checks]);
  return html`
    <${Paragraphs} of=${explanation} />
    <div ref=${result} role="status">
      ${running ? html`<${Acts} acts=${running} />` : goals.length > 0 && html`
        ${checks > 0 ? html`<${Verdict} exercise=${exercise} />` : html`<h3>Goal</h3>`}
        <ul id="lesson-goals">${goals.map(goal => html`<${Goal} goal=${goal} />`)}</ul>`}
      ${stop !== null && html`<p id="lesson-problem"><${Text} of=${stop} /></p>`}
    </div>
    ${hint.length > 0 && html`<details id="lesson-hint"><summary>Hint</summary><${Paragraphs} of=${hint} /></details>`}
    ${answer.length + exercise.explanation.length > 0 && html`<details id="lesson-answer"><summary>Worked answer</summary>
      <ol>${answer.map(act => html`<li><code>${act}</code></li>`)}</ol><${Paragraphs} of=${exercise.explanation} /></details>`}`;
}

const Recap = ({ page: { explanation, predictions, exercise } }) => html`
  <${Paragraphs} of=${explanation} />
  ${exercise.goals.length > 0 && html`<h3>Your exercise</h3><${Verdict} exercise=${exercise} />`}
  ${predictions.length > 0 && html`<h3>Your predictions</h3>`}
  <ul id="lesson-recap">${predictions.map(({ question, guess, measured }) => {
    const right = guess !== null && guess === measured;
    return html`<li><p><${Text} of=${question} /></p>
      ${!right && guess !== null && html`<p class="failed"><i role="img" aria-label="wrong">✕</i> You guessed: <${Text} of=${guess} /></p>`}
      <p class=${right ? 'done' : null}><i role="img" aria-label=${right ? 'right' : 'the answer'}>${right ? '✓' : '→'}</i> <b><${Text} of=${measured ?? 'None of the choices'} /></b></p></li>`;
  })}</ul>`;

const BODIES = { READING: Reading, RUNNING: Running, RESULT: Result, EXERCISE: Exercise, RECAP: Recap };

/** The second click of a double click would land on the next page's button. */
const ignoreRepeat = event => {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
};

function Controls({ page, paused, turn, check }) {
  if (page.phase === 'RUNNING' || page.exercise?.running) {
    return paused
      ? html`<button key="resume" type="button" class="primary" onClick=${() => send('\\time resume')}>Resume</button>`
      : html`<span class="muted">Running. Watch the charts.</span>`;
  }
  const runs = page.phase === 'READING' && page.acts.length > 0;
  const checks = page.phase === 'EXERCISE' && page.exercise.goals.length > 0;
  const isOpen = checks && page.exercise.verdict !== 'SOLVED';
  return html`
    ${page.number > 1 && html`<button id="lesson-back" type="button" onClick=${() => turn('back')}>Back</button>`}
    ${checks && html`<button id="lesson-check" type="button" class=${isOpen ? 'primary' : null} onClick=${check}>Check</button>`}
    ${page.phase !== 'RECAP' && html`<button id="lesson-next" class=${isOpen ? null : 'primary'}>${runs ? 'Run this step' : 'Next'}</button>`}
    ${paused && !page.exercise && html`<small>Time is paused.</small>`}`;
}

/** One phase of one step. It is made afresh for the next, which drops the guess and the scroll position. */
function Page({ page, paused, takesFocus }) {
  const heading = useRef();
  const isSent = useRef(false);
  const [failure, fail] = useState(null);
  useEffect(() => { if (takesFocus) heading.current.focus(); }, []);
  const ask = async words => {
    try {
      await post('console', `\\lesson ${words}`);
      poll();
    } catch (refusal) {
      isSent.current = false;
      fail(refusal.message);
    }
  };
  const turn = words => {
    if (isSent.current) return;
    isSent.current = true;
    ask(words);
  };
  // Another tab, or a check, may have made the session refuse the line.
  useEffect(() => { isSent.current = false; }, [page.exercise?.checks, !page.exercise?.running]);
  const next = event => {
    event.preventDefault();
    turn(`next ${new FormData(event.target).get('guess') ?? ''}`);
  };
  const check = () => {
    // The button is gone while the check runs.
    heading.current.focus({ preventScroll: true });
    ask('check');
  };
  const Body = BODIES[page.phase];
  return html`<form onSubmit=${next} data-step=${page.number} data-phase=${page.phase}>
    <div class="lesson-text">
      <h2 ref=${heading} tabindex="-1">${page.title}${page.phase === 'RESULT' && html`<span class="unseen">: result</span>`}</h2>
      <${Body} page=${page} />
      ${failure && html`<p class="error" role="alert">${failure}</p>`}
    </div>
    <div class="lesson-controls" onClickCapture=${ignoreRepeat}><${Controls} page=${page} paused=${paused} turn=${turn} check=${check} /></div>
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
