import os
import uuid
from contextlib import closing

import psycopg2

ATTEMPTS = 3


def with_retries(transaction):
    """Runs a transaction on a new connection, and again after any error."""
    for attempt in range(1, ATTEMPTS + 1):
        try:
            with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as connection:
                transaction(connection.cursor())
                return connection.commit()
        except psycopg2.Error:
            if attempt == ATTEMPTS:
                raise


def debit(cursor, account, amount):
    cursor.execute("UPDATE accounts SET balance = balance - %s WHERE name = %s", (amount, account))


def pay_blindly(account, amount):
    """Wrong: if the commit succeeds and its reply is lost, the retry pays again."""

    def transaction(cursor):
        cursor.execute("INSERT INTO payments (account, amount) VALUES (%s, %s)", (account, amount))
        debit(cursor, account, amount)

    with_retries(transaction)


def pay_once(account, amount):
    """Right: all attempts have one id, so a retry finds the payment that was made."""
    payment = str(uuid.uuid4())

    def transaction(cursor):
        cursor.execute("INSERT INTO payments VALUES (%s, %s, %s) ON CONFLICT (id) DO NOTHING", (payment, account, amount))
        if cursor.rowcount == 1:
            debit(cursor, account, amount)

    with_retries(transaction)
