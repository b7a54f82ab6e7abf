// Preact with htm. Every interpolated value becomes a text node or an attribute, never markup.
import { h } from './vendor/preact.js';
import htm from './vendor/htm.js';

export const html = htm.bind(h);
export { render } from './vendor/preact.js';
export { useEffect, useLayoutEffect, useRef, useState } from './vendor/hooks.js';
