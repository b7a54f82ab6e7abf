// Polls the session and holds what the page shows. No request stays open, so any number of tabs work.
const POLL_MS = 500;
/** A paused node accepts the connection and never answers. */
const SILENCE_MS = 10_000;
const KEPT = 200;

export const store = {
  /** The last answer of /api/v1/cluster; null before the first. */
  state: null,
  offline: false,
  /** Oldest first. */
  events: [],
  routine: false,
  /** Seconds that the charts show. */
  window: 120,
  /** Whether the charts have a line per region, if there are several. */
  byRegion: true,
  /** Lines sent from this page, and the console's answers, oldest first. */
  transcript: [],
  outputOpen: false,
  /** The open fault menu: { title, note, actions }. */
  menu: null,
};

const listeners = [];
let cursor = { epoch: '', after: 0, answer: 0 };
let request = 0;
let timer;
let isRenderDue = false;

/** Whether a lesson waits for a prediction, which the figures in charts would give away. */
export const isPredicting = () => store.state?.extras?.lesson?.phase === 'READING' && store.state.extras.lesson.prediction !== null;

export const figure = text => isPredicting() ? '?' : text;

export const subscribe = listener => listeners.push(listener);

/** Changes fields of the store, and renders again once the caller is done: it may be an effect of a render. */
export function update(changes = {}) {
  Object.assign(store, changes);
  if (isRenderDue) return;
  isRenderDue = true;
  queueMicrotask(() => {
    isRenderDue = false;
    listeners.forEach(listener => listener());
  });
}

/** Asks for the state now. The answer to an earlier request is dropped. */
export async function poll() {
  clearTimeout(timer);
  const mine = ++request;
  const query = new URLSearchParams(location.search);
  const { epoch, after } = cursor;
  for (const [name, value] of Object.entries({ nofallback: true, epoch, after, routine: store.routine, window: store.window })) {
    query.set(name, value);
  }
  let state = null;
  try {
    const answer = await fetch(`/api/v1/cluster?${query}`, { signal: AbortSignal.timeout(SILENCE_MS) });
    // The same address then has the login form.
    if (answer.status === 401) return location.reload();
    state = await answer.json();
  } catch {
    // Shown as offline below.
  }
  if (mine !== request) return;
  if (!document.hidden) timer = setTimeout(poll, POLL_MS);
  if (state) take(state);
  else update({ offline: true });
}

function take(state) {
  const { epoch, last, events, answers } = state.feed;
  if (epoch !== cursor.epoch) {
    Object.assign(store, { events: [], transcript: [] });
    cursor.answer = 0;
  }
  const fresh = answers.filter(answer => answer.number > cursor.answer);
  cursor = { epoch, after: last, answer: last };
  update({
    state,
    offline: false,
    events: [...store.events, ...events].slice(-KEPT),
    transcript: [...store.transcript, ...fresh].slice(-KEPT),
  });
}

/** Changes what the feed is asked for, and reads it again from the start. */
export function refetch(changes = {}) {
  cursor.after = 0;
  update({ events: [], ...changes });
  poll();
}

export function navigate(address) {
  history.pushState(null, '', address);
  refetch();
}

/** Posts a text to /api/v1/NAME and returns the JSON answer. A refusal is thrown with its message. */
export async function post(name, body = '') {
  const answer = await fetch(`/api/v1/${name}`, {
    method: 'POST', headers: { 'Content-Type': 'application/vnd.biplane.line' }, body });
  if (!answer.ok) throw new Error((await answer.text()).trim());
  return answer.json();
}

/** Types a line at the session's prompt. `echo` is what the transcript shows of it. */
export async function send(line, echo = `biplane> ${line}`) {
  const sent = { echo, text: line, time: store.state.time };
  update({ transcript: [...store.transcript, sent] });
  try {
    sent.line = (await post('console', line)).line;
  } catch (failure) {
    sent.failure = failure.message;
  }
  poll();
}

addEventListener('popstate', () => refetch());
document.addEventListener('visibilitychange', () => document.hidden || poll());
