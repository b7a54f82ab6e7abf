/**
 * PostgreSQL's system schemas, {@code pg_catalog} and {@code information_schema}, over the catalog
 * of a virtual cluster: what unchanged clients read to find out what there is.
 *
 * <p>Entry types: {@link io.biplane.sql.pgcatalog.CatalogTables} tells the planner which tables
 * there are; {@link io.biplane.sql.pgcatalog.SystemCatalog} has their rows, the functions over them
 * and the names of objects.
 *
 * <p>Leaves out: what Biplane does not have, such as views, triggers and extensions. Their tables
 * are there and empty. Sizes of tables are NULL.
 *
 * <p>Invariants: nothing here is loaded before a statement asks for it. Object ids come from
 * descriptors alone, so they are the same at every node and after every restart.
 *
 * <p>Thread and time: that of the session that asks; no clock.
 *
 * <p>Sources: PostgreSQL 15 manual ch. 53 and 37, {@code src/include/catalog}.
 */
package io.biplane.sql.pgcatalog;
