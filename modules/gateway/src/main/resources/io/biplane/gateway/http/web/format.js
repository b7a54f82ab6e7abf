export const number = value => value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 });

export const millis = value => value >= 1000 ? `${number(value / 1000)} s` : `${number(value)} ms`;

/** A node that is 'unavailable' has a running process, whose liveness record has expired. */
export const nodeState = state => state === 'unavailable' ? 'running, but not live' : state;

export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

/** A name without its cluster: n1 for standby.n1. */
export const short = name => name.slice(name.indexOf('.') + 1);

/** The cluster in a name, with its dot; empty if there is only one cluster. */
export const prefix = name => name.slice(0, name.indexOf('.') + 1);

/** A step's label that names a cluster once: kill east.n1, n2 for kill east.n1,east.n2. */
export const stepLabel = label => label.replace(/([\w-]+\.)n\d+(,\1n\d+)+/g, (nodes, cluster) => nodes.replaceAll(`,${cluster}`, ', '));
