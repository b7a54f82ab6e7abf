/**
 * Privileges as values: which ones exist, who holds them, and whether a user has one. Nothing here
 * reads the cluster. System privileges are stored with the users, and object privileges in the
 * descriptors of databases and tables.
 *
 * <p>Members of {@code admin} hold every privilege without a grant. Every user inherits from all
 * roles that it belongs to and from {@code public}.
 *
 * <p>Source: CockroachDB "Authorization". Left out: privileges on columns, role options other than
 * LOGIN, and WITH ADMIN OPTION.
 */
@NullMarked
package io.biplane.sql.privilege;

import org.jspecify.annotations.NullMarked;
