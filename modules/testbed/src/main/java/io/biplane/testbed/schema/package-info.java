/**
 * Checks that secondary indexes equal their tables: {@link io.biplane.testbed.schema.IndexCheck}.
 *
 * <p>It reads the stores and sends no request, so it also finds entries that no query has met.
 */
@NullMarked
package io.biplane.testbed.schema;

import org.jspecify.annotations.NullMarked;
