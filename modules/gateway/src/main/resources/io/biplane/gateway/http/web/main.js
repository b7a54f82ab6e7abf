import { html, render } from './lib.js';
import { poll, store, subscribe } from './store.js';
import { Shell } from './shell.js';
import './extensions.js';

subscribe(() => render(html`<${Shell} state=${store.state} />`, document.getElementById('app')));
poll();
