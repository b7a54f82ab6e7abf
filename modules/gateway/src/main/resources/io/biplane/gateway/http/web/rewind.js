// The Rewind button, and the dialog that asks for the moment to go back to.
import { html, useRef, useState } from './lib.js';
import { addPanel } from './slots.js';
import { poll, post, update } from './store.js';

const BACK_SECONDS = 30;

function Rewind({ state }) {
  const dialog = useRef();
  const input = useRef();
  const [failure, setFailure] = useState('');
  const percent = state.extras.rewind;
  const isRunning = typeof percent === 'number';

  const open = () => {
    setFailure('');
    input.current.value = Math.max(0, Math.floor(state.time - BACK_SECONDS));
    dialog.current.showModal();
    input.current.select();
  };
  // The dialog's own flag, since the state shows a rewind only from the next poll on.
  const isSent = useRef(false);
  const submit = async event => {
    event.preventDefault();
    if (isSent.current) return;
    isSent.current = true;
    setFailure('');
    try {
      await post('prompt', `\\time rewind to ${input.current.valueAsNumber.toFixed(6)}s`);
      dialog.current.close();
      update({ outputOpen: true });
    } catch (refused) {
      setFailure(refused.message);
    }
    isSent.current = false;
    poll();
  };

  return html`<button id="rewind" aria-haspopup="dialog" onClick=${open}>${isRunning ? `Rewind ${percent}%` : 'Rewind'}</button>
    <dialog id="rewind-dialog" ref=${dialog} aria-labelledby="rewind-title"><div><form onSubmit=${submit}>
      <h2 id="rewind-title">Rewind</h2>
      <p>Everything after that moment is discarded, and all SQL connections are closed.
        Time will be ${state.paused ? 'paused' : 'running'}, as it is now.</p>
      <label>Go back to second <input id="rewind-target" ref=${input} type="number" min="0" step="any" required />
        <span class="muted">of ${state.time.toFixed(1)}</span></label>
      <p id="rewind-status" role="status">${isRunning
        ? html`<label>Replaying <progress max="100" value=${percent} /> ${percent}%</label>` : failure}</p>
      <span class="toolbar"><button class="primary">Rewind</button>
        <button type="button" onClick=${() => dialog.current.close()}>Close</button></span>
    </form></div></dialog>`;
}

addPanel('toolbar', Rewind);
