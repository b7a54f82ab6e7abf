// Places in the shell that other modules fill. A component gets { state }, and may return null.
import { html } from './lib.js';

const slots = { toolbar: [], notice: [], aside: [] };

/** Adds a component for operators: 'toolbar' is beside the time controls, 'notice' below them, 'aside' is right of the page. */
export const addPanel = (slot, component) => slots[slot].push(component);

export const Slot = ({ name, state }) =>
  state.operator ? slots[name].map(Panel => html`<${Panel} state=${state} />`) : null;
