// The demo's prompt. A statement goes to the virtual cluster that is shown in front of it.
import { html, useEffect, useLayoutEffect, useRef, useState } from './lib.js';
import { send, store, update } from './store.js';
import { prefix } from './format.js';

/** Lines that run SQL, whose answer takes virtual time. */
const NEEDS_TIME = /^\\(vc|load|stream)\s/;

/** Lines that are answered at once, but whose step takes virtual time. */
const BEGINS_STEP = /^\\(fault|stream|demo\s+(?!ls|ranges)\w+)\b/;

export function Prompt({ state }) {
  // The user changes the target, here or by opening a page. It follows a rename and a failover, and stays if its virtual cluster is stopped or dropped.
  const opened = state.cluster === undefined ? undefined : state.cluster ?? '';
  const seen = useRef(opened);
  const [target, choose] = useState([opened, state.default_target].find(name => state.names.includes(name)) ?? state.names[0]);
  useLayoutEffect(() => {
    if (opened === undefined || opened === seen.current) return;
    seen.current = opened;
    choose(opened || state.default_target);
  }, [opened]);
  // A page that was opened for one virtual cluster keeps its prompt there, until the next failover.
  const { move } = state.extras;
  const followed = useRef(opened ? move?.job : undefined);
  useLayoutEffect(() => {
    if (move && move.job !== followed.current && move.from === target) choose(move.to);
    followed.current = move?.job;
  }, [move?.job]);
  const id = useRef();
  useLayoutEffect(() => {
    id.current = state.ids[target] ?? id.current;
    const renamed = state.names.find(name => state.ids[name] === id.current && prefix(name) === prefix(target));
    if (renamed && renamed !== target) choose(renamed);
  });
  const names = state.names.includes(target) ? state.names : [...state.names, target];
  const history = useRef({ lines: [], at: 0 }).current;
  const log = useRef();

  const own = new Set(store.transcript.filter(item => item.echo).map(item => item.line));
  const shown = store.transcript.filter(item => item.echo || item.line === 0 || own.has(item.line));
  const answered = new Set(store.transcript.filter(item => !item.echo).map(item => item.line));
  const refused = new Set(store.transcript.filter(item => item.error).map(item => item.line));
  const waits = state.paused && shown.some(item => item.echo && item.line && (answered.has(item.line)
    ? BEGINS_STEP.test(item.text) && item.time === state.time && !refused.has(item.line)
    : NEEDS_TIME.test(item.text)));
  const failed = shown.findLast(item => item.error || item.failure);
  useEffect(() => { if (failed) update({ outputOpen: true }); }, [failed]);
  useLayoutEffect(() => { log.current.scrollTop = log.current.scrollHeight; }, [shown.at(-1), store.outputOpen]);

  const submit = event => {
    event.preventDefault();
    const input = event.target.elements.line;
    const line = input.value.trim();
    if (!line) return;
    input.value = '';
    history.at = history.lines.push(line);
    const used = /^\\vc\s+use\s+(\S+)$/.exec(line)?.[1];
    const meant = [used, prefix(target) + used].find(name => state.names.includes(name));
    if (meant) return choose(meant);
    update({ outputOpen: true });
    // The session's answer would be about the terminal's prompt.
    if (used) return update({ transcript: [...store.transcript, { echo: `${target}> ${line}`, failure: `there is no virtual cluster ${used}; there are ${state.names.join(', ')}` }] });
    send(targeted(line, target), `${target}> ${line}`);
  };
  const recall = event => {
    const move = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (event.key === 'Escape') update({ outputOpen: false });
    if (!move) return;
    event.preventDefault();
    history.at = Math.max(0, Math.min(history.lines.length, history.at + move));
    event.target.value = history.lines[history.at] ?? '';
  };

  return html`<footer class="dock">
    <pre id="answers" ref=${log} hidden=${!store.outputOpen} tabindex="0" role="log" aria-label="Output">${shown.map(item => item.echo
      ? html`<b>${item.echo}${'\n'}</b>${item.failure && html`<span class="error">${item.failure}${'\n'}</span>`}`
      : item.text && html`<span class=${item.error ? 'error' : null}>${item.text}${'\n'}</span>`)}</pre>
    ${waits && html`<p id="waiting" role="status">Time is paused, so your last line waits.
      <button onClick=${() => send('\\time resume')}>Resume</button></p>`}
    <form id="prompt" onSubmit=${submit}>
      <select id="target" aria-label="Virtual cluster that statements go to" value=${target} onChange=${event => choose(event.target.value)}>
        ${names.map(name => html`<option key=${name} value=${name}>${name}${'>'}</option>`)}
      </select>
      <input id="line" name="line" aria-label="SQL statement or command" autocomplete="off" spellcheck=${false} onKeyDown=${recall}
        placeholder=${'SQL as root, or \\? for commands'} />
      <button class="primary">Run</button>
      <button type="button" aria-expanded=${store.outputOpen} aria-controls="answers"
        onClick=${() => update({ outputOpen: !store.outputOpen })}>${store.outputOpen ? 'Hide output' : 'Output'}</button>
    </form>
  </footer>`;
}

/** The line with its target spelled out, since the terminal's prompt has a target of its own. */
function targeted(line, target) {
  if (/^\\load\s+(start|stop)$/.test(line)) return `${line} ${target}`;
  return line.startsWith('\\') ? line : `\\vc in ${target} ${line}`;
}
