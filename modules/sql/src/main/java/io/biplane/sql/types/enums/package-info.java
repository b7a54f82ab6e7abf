/**
 * Enums: the types that users create.
 *
 * <p>A value holds its label and its position, in memory and in storage. A server can therefore
 * read and compare a value that was added after it planned.
 */
@NullMarked
package io.biplane.sql.types.enums;

import org.jspecify.annotations.NullMarked;
