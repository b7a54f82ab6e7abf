CREATE TABLE storefront (sku TEXT PRIMARY KEY, qty INT NOT NULL, updated DECIMAL NOT NULL);
CREATE CHANGEFEED FOR stock INTO 'kafka://broker:9092' WITH updated, min_checkpoint_frequency = '5s';
