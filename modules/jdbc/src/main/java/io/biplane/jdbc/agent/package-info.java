/**
 * The Java agent, which rewrites the application's classes as they are loaded.
 *
 * <p>Entry type: {@link io.biplane.jdbc.agent.Agent}. {@link io.biplane.jdbc.agent.Replacements}
 * lists what is replaced. Classes of the JDK and of Biplane are never rewritten.
 */
@NullMarked
package io.biplane.jdbc.agent;

import org.jspecify.annotations.NullMarked;
