CREATE USER reader;
