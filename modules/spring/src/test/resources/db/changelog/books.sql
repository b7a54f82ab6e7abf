--liquibase formatted sql
--changeset library:1
CREATE TABLE books (title TEXT PRIMARY KEY);
