/**
 * Runs a lesson in a session. Entry type: {@link io.biplane.gateway.lesson.LessonCommand}.
 *
 * <p>The only inputs are the prompt's {@code \lesson} lines, which are recorded like any other. A
 * lesson's position, guesses, acts, values and checks all follow from them, so a replay repeats
 * them.
 */
@NullMarked
package io.biplane.gateway.lesson;

import org.jspecify.annotations.NullMarked;
