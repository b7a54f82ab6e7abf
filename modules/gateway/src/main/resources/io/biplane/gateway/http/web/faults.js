// The faults that a node, a link or a virtual cluster offers. Each is a line for the prompt.
import { html, useLayoutEffect, useRef } from './lib.js';
import { send, store, update } from './store.js';
import { nodeState, prefix, stepLabel } from './format.js';

const fault = (label, step) => ({ label, line: `\\fault ${step}` });

/** Opens the menu. An action is { label, line }, and may have the `sql` that its line runs. */
export const offer = (title, note, actions) => update({ menu: { title, note, actions: actions.filter(Boolean) } });

export function offerNode({ name, state, place }) {
  offer(`Node ${name}`, `${nodeState(state)}, in ${place}`, state === 'down' ? [fault('Restart', `restart ${name}`)] : [
    fault('Kill', `kill ${name}`),
    fault('Cut the power', `power_off ${name}`),
    fault('Pause the process', `pause ${name}`),
    fault('Isolate', `isolate ${name}`),
    fault('Stall the disk', `disk_stall ${name}`),
    fault('Slow the CPU', `slow_cpu: { node: ${name}, factor: 10 }`),
    fault('Drain', `drain ${name}`),
    fault('Restart', `restart ${name}`),
  ]);
}

/** `others` are the names of the other regions. A region's fault hits its nodes in every cluster. */
export function offerRegion({ name, nodes }, others) {
  const region = `region(${name})`;
  const down = nodes.filter(node => node.state === 'down').map(node => node.name);
  offer(`Region ${name}`, nodes.map(node => node.name).join(', '), [
    ...(down.length === nodes.length ? [] : [
      fault('Cut the power', `power_off ${region}`),
      fault('Kill its nodes', `kill ${region}`),
      fault('Isolate', `isolate ${region}`),
      ...others.map(other => fault(`Cut off from ${other}`, `partition: { between: [[${region}], [region(${other})]] }`)),
      fault('Delay by 100 ms', `slow_network: { from: ${region}, extra: 100ms }`),
    ]),
    down.length > 0 && fault('Restart its dead nodes', `restart [${down.join(', ')}]`),
  ]);
}

export function offerLink(from, to, active) {
  offer(`Link from ${from} to ${to}`, 'A fault lasts until you heal it.', [
    ...active.map(({ label, step }) => fault(`Heal ${label}`, `heal ${step}`)),
    fault('Cut both ways', `partition: { between: [[${from}], [${to}]] }`),
    fault('Cut this way', `one_way: { from: ${from}, to: ${to} }`),
    fault('Delay by 100 ms', `slow_network: { from: ${from}, to: ${to}, extra: 100ms }`),
    fault('Lose 20% of packets', `slow_network: { from: ${from}, to: ${to}, loss: 20% }`),
  ]);
}

export function offerVirtualCluster({ name, system, service_mode, servers }, leaseholders = []) {
  const cluster = prefix(name);
  const started = service_mode === 'shared';
  const load = [{ label: 'Start a load', line: `\\load start ${name}` }, { label: 'Stop its loads', line: `\\load stop ${name}` }];
  offer(`Virtual cluster ${name}`, `service mode ${service_mode}`, system ? [
    fault('Take the quorum of its tables', `kill ${cluster}system_quorum`),
    fault('Take the quorum of node liveness', `kill ${cluster}liveness_quorum`),
    fault('Kill every node', `kill ${cluster}all_nodes`),
    fault('Restart every node', `restart ${cluster}all_nodes`),
    ...load,
  ] : [
    { label: started ? 'Stop the service' : 'Start the service', line: `\\vc ${started ? 'stop' : 'start'} ${name}` },
    servers.length > 0 && fault('Crash its SQL servers', `crash_sql_server: { node: [${servers.join(', ')}], virtual_cluster: ${name} }`),
    leaseholders.length > 0 && fault('Kill its leaseholders', `kill [${leaseholders.join(', ')}]`),
    ...(started ? load : load.slice(1)),
  ]);
}

/** A modal dialog, so the browser keeps the focus inside it and returns it afterwards. */
export function FaultMenu() {
  const dialog = useRef();
  const { menu } = store;
  useLayoutEffect(() => { if (menu && !dialog.current.open) dialog.current.showModal(); }, [menu]);
  const run = line => () => {
    dialog.current.close();
    send(line);
  };
  return html`<dialog id="menu" ref=${dialog} aria-labelledby="menu-title"
      onClose=${() => dialog.current.open || update({ menu: null })}
      onClick=${event => event.target === dialog.current && dialog.current.close()}>
    ${menu && html`<div>
      <h2 id="menu-title">${menu.title} <small>${menu.note}</small></h2>
      <ul>${menu.actions.map(({ label, line, sql }) => html`
        <li>${sql && html`<pre>${sql.map(statement => html`<span>${statement};</span>`)}</pre>`}<button onClick=${run(line)}><b>${label}</b><code>${line}</code></button></li>`)}</ul>
      <button onClick=${() => dialog.current.close()}>Cancel</button>
    </div>`}
  </dialog>`;
}

/** The faults that last, each with the button that ends it. */
export function ActiveFaults({ faults }) {
  const active = faults.filter(one => one.until === null && one.heals);
  return active.length > 0 && html`<ul id="active-faults" class="active-faults" aria-label="Active faults">${active.map(one => html`
    <li key=${one.step + one.from}><span><b>${stepLabel(one.label)}</b> since ${one.from.toFixed(0)} s</span>
      <button aria-label=${`Heal ${one.label}`} onClick=${() => send(`\\fault heal ${one.step}`)}>Heal</button></li>`)}</ul>`;
}
