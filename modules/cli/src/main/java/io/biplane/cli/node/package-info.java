/**
 * {@code biplane node}: flags, and a JDBC connection for the procedures of
 * {@link io.biplane.runner.admin.NodeAdmin}.
 */
@NullMarked
package io.biplane.cli.node;

import org.jspecify.annotations.NullMarked;
