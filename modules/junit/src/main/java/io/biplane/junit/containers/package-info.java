/** Stand-ins for the containers of Testcontainers that a test starts itself. */
@NullMarked
package io.biplane.junit.containers;

import org.jspecify.annotations.NullMarked;
