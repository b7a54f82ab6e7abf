CREATE TABLE orders (request TEXT PRIMARY KEY, number UUID NOT NULL, sku TEXT NOT NULL);
CREATE TABLE payments (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), request TEXT NOT NULL);
CREATE TABLE outbox (number UUID PRIMARY KEY);
