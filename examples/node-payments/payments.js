import pg from 'pg';

const ATTEMPTS = 3;

/** Runs a transaction on a new connection, and again after any error. */
async function withRetries(transaction) {
  for (let attempt = 1; ; attempt++) {
    const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
    client.on('error', () => {}); // The pending query fails too.
    try {
      await client.connect();
      await client.query('BEGIN');
      await transaction(client);
      await client.query('COMMIT');
      return;
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    } finally {
      await client.end();
    }
  }
}

const debit = (client, account, amount) =>
  client.query('UPDATE accounts SET balance = balance - $1 WHERE name = $2', [amount, account]);

/** Wrong: if the commit succeeds and its reply is lost, the retry pays again. */
export function payBlindly(account, amount) {
  return withRetries(async client => {
    await client.query('INSERT INTO payments (account, amount) VALUES ($1, $2)', [account, amount]);
    await debit(client, account, amount);
  });
}

/** Right: all attempts have one id, so a retry finds the payment that was made. */
export function payOnce(account, amount) {
  const id = crypto.randomUUID();
  return withRetries(async client => {
    const { rowCount } = await client.query(
      'INSERT INTO payments VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING', [id, account, amount]);
    if (rowCount === 1) await debit(client, account, amount);
  });
}
