// The Rewind button, and the dialog that asks for the moment to go back to.
import { html, useRef, useState } from './lib.js';
import { addPanel } from './slots.js';
import { poll, post, update } from './store.js';

const BACK_SECONDS = 30;

const cancel = () => post('console', '\\time rewind cancel');

const Progress = ({ percent }) => html`<label>Rewinding: replaying the session <progress max="100" value=${percent} /> ${percent}%</label>`;

/** On every page, also if the rewind was typed or comes from another tab. */
const Notice = ({ state }) => typeof state.extras.rewind === 'number' && html`<p id="rewinding" class="notice" role="status">
  <${Progress} percent=${state.extras.rewind} /><button onClick=${cancel}>Cancel</button></p>`;

function Rewind({ state }) {
  const dialog = useRef();
  const input = useRef();
  const [failure, setFailure] = useState('');
  // The state shows a rewind only from the next poll on.
  const [isSent, setSent] = useState(false);

  const open = () => {
    setFailure('');
    input.current.value = Math.max(0, Math.floor(state.time - BACK_SECONDS));
    dialog.current.showModal();
    input.current.select();
  };
  const submit = async event => {
    event.preventDefault();
    if (isSent) return;
    setSent(true);
    setFailure('');
    try {
      await post('prompt', `\\time rewind to ${input.current.valueAsNumber.toFixed(6)}s`);
      dialog.current.close();
      update({ outputOpen: true });
    } catch (refused) {
      setFailure(refused.message);
    }
    setSent(false);
    poll();
  };

  return html`<button id="rewind" aria-haspopup="dialog" onClick=${open}>Rewind</button>
    <dialog id="rewind-dialog" ref=${dialog} aria-labelledby="rewind-title"><div><form onSubmit=${submit}>
      <h2 id="rewind-title">Rewind</h2>
      <p>Everything after that moment is discarded, and all SQL connections are closed.
        Time will be ${state.paused ? 'paused' : 'running'}, as it is now${state.extras.lesson && ', except among the steps of the lesson'}.</p>
      <label>Go back to second <input id="rewind-target" ref=${input} type="number" min="0" step="any" required />
        <span class="muted">of ${state.time.toFixed(1)}</span></label>
      <p id="rewind-status" role="status">${isSent ? html`<${Progress} percent=${state.extras.rewind ?? 0} />` : failure}</p>
      <span class="toolbar"><button class="primary">Rewind</button>
        <button id="rewind-cancel" type="button" onClick=${() => isSent ? cancel() : dialog.current.close()}>Cancel</button></span>
    </form></div></dialog>`;
}

addPanel('toolbar', Rewind);
addPanel('notice', Notice);
