// The pages of a virtual cluster that runs applications.
import { html } from '../lib.js';
import { Badge, Card, Table } from '../parts.js';
import { count, millis, number } from '../format.js';

const listed = (rows, all, noun) => rows.length < all ? `${rows.length} of ${count(all, noun)}` : count(all, noun);

export const SqlActivity = ({ data: { complete, statements, sessions, session_count } }) => html`
  <${Card} title="Statements" note="by fingerprint, timed by the SQL server">
    <${Table} id="statements" rows=${statements} rowKey=${row => row.fingerprint}
      empty=${complete ? 'No statement has run yet.' : 'Statements of all users need the role admin or the privilege VIEWACTIVITY.'}
      columns=${[
        ['Statement', row => html`<code>${row.fingerprint}</code>`, 'wide'],
        ['Count', row => number(row.count), 'number'],
        ['Errors', row => number(row.errors), 'number'],
        ['Mean', row => millis(row.mean), 'number'],
        ['Slowest', row => millis(row.max), 'number'],
      ]} />
  <//>
  <${Card} title="Sessions" note=${listed(sessions, session_count, 'session') + (complete ? '' : '; those of others need VIEWACTIVITY')}>
    <${Table} id="sessions" rows=${sessions} rowKey=${row => row.id} empty="No session is open." columns=${[
      ['Client', row => [row.client, row.application].filter(Boolean).join(' · ')],
      ['User', row => row.user],
      ['Gateway', row => row.node],
      ['State', row => html`<${Badge} state=${row.active ? 'active' : 'idle'} />`, 'state'],
      ['Latest statement', row => html`<code>${row.statement}</code>`, 'wide'],
    ]} />
  <//>`;

export const Jobs = ({ data: { complete, jobs, count: all } }) => html`
  <${Card} title="Jobs" note=${listed(jobs, all, 'job') + (complete ? '' : '; those of others need VIEWJOB')}>
    <${Table} id="jobs" rows=${jobs} rowKey=${job => job.id} empty="No job has run yet. BACKUP, RESTORE and DROP TABLE start one." columns=${[
      ['Type', job => html`<b>${job.type}</b><br /><small>${job.id}</small>`],
      ['Description', job => html`<code>${job.description}</code>${job.detail && html`<br /><small>${job.detail}</small>`}`, 'wide'],
      ['User', job => job.user],
      ['Status', job => html`<${Badge} state=${job.status} />`],
      ['Progress', job => `${Math.round(100 * job.fraction)}%`, 'number'],
    ]} />
  <//>`;

export const Databases = ({ data }) => data.map(({ name, tables, table_count }) => html`
  <${Card} key=${name} title=${name} note=${listed(tables, table_count, 'table')}>
    ${tables.length > 0 && html`<${Table} rows=${tables} rowKey=${table => table.name} columns=${[
      ['Table', table => html`<b>${table.name}</b>`],
      ['Columns', table => html`<code>${table.columns.join(', ')}</code>`, 'wide'],
      ['Owner', table => table.owner],
      ['Indexes', table => table.indexes, 'number'],
    ]} />`}
  <//>`);
