/**
 * Chaos tests of Spring Boot applications. Users call nothing here; see docs/spring.md.
 *
 * <p>Spring's own JUnit extension runs once per seed, on the seed's thread.
 * {@link io.biplane.spring.SpringFramework} gives it a context cache that belongs to the seed, and
 * closes what was loaded. {@link io.biplane.spring.Customizers} points each of those contexts at
 * the simulated cluster. Contexts of other tests are neither changed nor shared.
 *
 * <p>The package is compiled against Spring Boot 4, and uses only what 3.5 has too.
 */
@NullMarked
package io.biplane.spring;

import org.jspecify.annotations.NullMarked;
