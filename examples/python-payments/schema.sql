CREATE TABLE accounts (name TEXT PRIMARY KEY, balance INT NOT NULL);
CREATE TABLE payments (id UUID PRIMARY KEY DEFAULT gen_random_uuid(), account TEXT NOT NULL REFERENCES accounts, amount INT NOT NULL);
INSERT INTO accounts VALUES ('ann', 100);
