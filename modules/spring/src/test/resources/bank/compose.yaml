services:
  db:
    image: postgres:${BANK_POSTGRES_TAG:-17}
    environment: [POSTGRES_USER=teller, POSTGRES_DB=composed]
  cache:
    image: redis
