// Live charts over virtual time. All charts of a card share their time axis, faults and cursor.
import uPlot from './vendor/uplot.js';
import { html, useLayoutEffect, useRef, useState } from './lib.js';
import { isPredicting, refetch, send, store, update } from './store.js';
import { Card } from './parts.js';
import { millis, number, short, stepLabel } from './format.js';

/** Also in console.css, for the fault lanes. */
const AXIS_WIDTH = 56;
const RIGHT_PADDING = 16;
const LANES = 3;
const COLOURS = 5;
const DASHES = [[], [8, 4], [2, 3], [10, 3, 2, 3]];

const css = name => getComputedStyle(document.documentElement).getPropertyValue(name);

/** A line differs from the others in colour and in its dashes. An index that is a pair chooses them separately. */
function style(index) {
  const [colour, dash = colour] = [index].flat();
  return { colour: `--series-${colour % COLOURS}`, dash: DASHES[dash % DASHES.length] };
}

const timeRange = ({ from, to }) => [from, Math.max(to + 1, 30)];

function drawFaults(plot, faults) {
  const { ctx, bbox } = plot;
  const x = time => Math.max(bbox.left, plot.valToPos(time, 'x', true));
  ctx.save();
  for (const { from, until, failover } of faults) {
    ctx.fillStyle = css(failover ? '--failover-band' : '--fault-band');
    ctx.fillRect(x(from), bbox.top, x(Math.min(until ?? Infinity, plot.scales.x.max)) - x(from), bbox.height);
    ctx.fillStyle = css(failover ? '--control' : '--bad');
    if (from >= plot.scales.x.min) ctx.fillRect(x(from), bbox.top, uPlot.pxRatio, bbox.height);
  }
  ctx.restore();
}

function options(latest, { lines, log, format, last }, onCursor) {
  const axis = { stroke: () => css('--muted'), font: '13px system-ui, sans-serif', ticks: { show: false }, grid: { stroke: () => css('--line'), width: 1 } };
  const powers = max => Array.from({ length: Math.round(Math.log10(max)) + 1 }, (_, power) => 10 ** power);
  return {
    width: 100,
    height: 100,
    padding: [8, RIGHT_PADDING, last ? 0 : 8, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, sync: { key: 'time' } },
    scales: {
      x: { time: false, range: () => timeRange(latest.current) },
      y: log
        ? { distr: 3, range: (_, min, max) => [Math.max(0.01, Math.min(0.5, min ?? 1)), 10 ** Math.max(1, Math.ceil(Math.log10(max ?? 1)))] }
        : { range: (_, min, max) => [0, uPlot.rangeNum(0, Math.max(max ?? 0, 4), 0.1, true)[1]] },
    },
    axes: [
      { ...axis, size: last ? 22 : 0, gap: 4, space: 70, values: (_, times) => times.map(time => last ? `${time} s` : '') },
      {
        ...axis, size: AXIS_WIDTH, gap: 4, space: 24, values: (_, values) => values.map(format),
        ...(log && { splits: (_, index, min, max) => powers(max).filter((_, i, all) => all.length < 5 || i % 2 === 0), filter: (_, values) => values }),
      },
    ],
    series: [{}, ...lines.map(({ index }) => ({
      stroke: () => css(style(index).colour),
      dash: style(index).dash.map(length => length * uPlot.pxRatio),
      width: 2,
      // A value between two gaps has no line.
      points: { show: false, size: 5, fill: () => css(style(index).colour), filter: (plot, series) => alone(plot.data[series]) },
    }))],
    hooks: { drawClear: [plot => drawFaults(plot, latest.current.faults)], setCursor: [plot => onCursor(plot.cursor.idx)] },
  };
}

const alone = values => values.flatMap((value, i) => value !== null && values[i - 1] == null && values[i + 1] == null ? [i] : []);

function describe(title, lines, format) {
  return [title, ...lines.map(({ name, values }) => {
    const known = values.filter(value => value !== null);
    return known.length === 0 ? `${name}: no values`
      : `${name}: last ${format(known.at(-1))}, lowest ${format(Math.min(...known))}, highest ${format(Math.max(...known))}`;
  })].join('. ');
}

const Swatch = ({ index }) => html`<svg width="26" height="8" aria-hidden="true">
  <path d="M0 4h26" stroke-width="3" style=${{ stroke: `var(${style(index).colour})` }} stroke-dasharray=${style(index).dash.join(' ')} /></svg>`;

/** A line is { name, index, values }, with one value a second. `last` has the labels of the time axis. */
export function Chart(props) {
  const { id, title, unit, charts, lines } = props;
  const format = isPredicting() ? () => '?' : props.format;
  const box = useRef();
  const plot = useRef();
  const latest = useRef();
  const [cursor, setCursor] = useState(null);
  latest.current = charts;
  const shape = JSON.stringify([props.last, isPredicting(), lines.map(line => line.index)]);
  useLayoutEffect(() => {
    const made = plot.current = new uPlot(options(latest, { ...props, format }, setCursor), [[], ...lines.map(() => [])], box.current);
    const sizes = new ResizeObserver(([{ contentRect: { width, height } }]) => made.setSize({ width, height }));
    sizes.observe(box.current);
    return () => {
      sizes.disconnect();
      made.destroy();
    };
  }, [shape]);
  useLayoutEffect(() => {
    const times = Array.from({ length: charts.to - charts.from }, (_, i) => charts.from + i + 1);
    plot.current.setData([times, ...lines.map(line => line.values)]);
  }, [shape, charts.from, charts.to, JSON.stringify(charts.faults)]);
  return html`<figure id=${id} class="chart ${props.last ? 'last' : ''}">
    <figcaption><h3>${title} <small>${unit}</small></h3>
      <ul>${lines.map(({ name, index, values }) => {
        const value = values.at(cursor ?? -1) ?? null;
        return html`<li key=${name}><${Swatch} index=${index} />${name} <b>${value === null ? '–' : format(value)}</b></li>`;
      })}</ul>
    </figcaption>
    <div class="plot" ref=${box} role="img" aria-label=${describe(title, lines, format)}></div>
  </figure>`;
}

/** The newest faults, each on a lane of its own, above the bands in the charts. */
export function FaultLanes({ charts }) {
  const [from, to] = timeRange(charts);
  const percent = time => 100 * Math.max(0, Math.min(1, (time - from) / (to - from)));
  return charts.faults.length > 0 && html`<ul id="lanes" class="lanes" aria-label="Faults">${charts.faults.slice(-LANES).map(fault => {
    const left = percent(fault.from);
    const label = left > 50 ? { right: `${100 - left}%`, maxWidth: `${left}%` } : { left: `${left}%`, maxWidth: `${100 - left}%` };
    return html`<li key=${fault.step + fault.from} class=${fault.failover ? 'failover' : null}>
      <i style=${{ left: `${left}%`, right: `${100 - percent(fault.until ?? to)}%` }}></i>
      <span style=${label} title=${fault.label}>${stepLabel(fault.label)}</span></li>`;
  })}</ul>`;
}

export const WindowPicker = () => html`<span class="segments small" role="group" aria-label="Time shown">${[120, 600].map(window => html`
  <button aria-pressed=${store.window === window} onClick=${() => refetch({ window })}>${window / 60} min</button>`)}</span>`;

const RegionPicker = () => html`<span id="by-region" class="segments small" role="group" aria-label="Lines">${[true, false].map(byRegion => html`
  <button aria-pressed=${store.byRegion === byRegion} onClick=${() => update({ byRegion })}>${byRegion ? 'By region' : 'Total'}</button>`)}</span>`;

export const LagChart = ({ charts, streams }) => html`<${Chart} id="lag" title="Replication lag" charts=${charts} last
  format=${value => `${number(value)} s`} lines=${streams.map(({ name, lags }, index) => ({ name, index, values: lags }))} />`;

/** Throughput, latency and errors. `loadIn` is where the button of an empty chart starts a load. */
export function Traffic({ charts, loadIn, streams = [] }) {
  // The first series is system's, which rarely has traffic, so the solid line goes to the second.
  const all = charts.series.length;
  const seconds = series => series.p99.filter(value => value !== null).length;
  const most = Math.max(1, ...charts.series.map(seconds));
  // An administrator's odd statement gets no line beside a load.
  const busy = charts.series.map((series, index) => ({ ...series, index: (index + all - 1) % all }))
    .filter(series => seconds(series) >= (short(series.name) === 'system' && most > 10 ? 4 : 1));
  // Among several virtual clusters, each keeps its colour, and the dashes are the region's.
  const regional = busy.flatMap(series => series.regions.map((own, region) => busy.length > 1
    ? { ...own, name: `${series.name} ${own.name}`, index: [series.index, region] }
    : { ...own, index: series.index + 1 + region }))
    .filter(series => seconds(series) > 0);
  const lines = field => (store.byRegion && regional.length > 0 ? regional : busy).map(({ name, index, [field]: values }) => ({ name, index, values }));
  const isIdle = busy.every(series => series.p99.slice(-15).every(value => value === null));
  const start = store.state.operator && loadIn
    && html`<button id="start-load" class="primary" onClick=${() => send(`\\load start ${loadIn}`)}>Start a load in ${loadIn}</button>`;
  return html`<${Card} title="Client traffic" id="traffic" tools=${html`<span class="toolbar">${busy.length > 0 && isIdle && start}${regional.length > 0 && html`<${RegionPicker} />`}<${WindowPicker} /></span>`}>
    <${FaultLanes} charts=${charts} />
    <div class="charts">
      <${Chart} id="throughput" title="Throughput" unit="operations/s" charts=${charts} lines=${lines('ok')} format=${number} />
      <${Chart} id="latency" title="p99 latency" unit="log scale" charts=${charts} lines=${lines('p99')} format=${millis} log />
      <${Chart} id="errors" title="Errors" unit="per second" charts=${charts} lines=${lines('errors')} format=${number} last=${streams.length === 0} />
      ${streams.length > 0 && html`<${LagChart} charts=${charts} streams=${streams} />`}
      ${busy.length === 0 && html`<div class="no-traffic"><p>No client has sent anything in this time.</p>${start}</div>`}
    </div>
    ${busy.filter(series => series.error !== null).map(({ name, error }) => html`<p key=${name} class="last-error error hint">Last error in ${name}: ${error}</p>`)}
  <//>`;
}
