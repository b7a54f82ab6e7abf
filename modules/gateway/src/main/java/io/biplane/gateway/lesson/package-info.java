/**
 * Runs a lesson in a session. Entry type: {@link io.biplane.gateway.lesson.LessonCommand}.
 *
 * <p>The only input is the prompt line {@code \lesson next}, which is recorded like any other. A
 * lesson's position, guesses, acts and values all follow from it, so a replay repeats them.
 */
@NullMarked
package io.biplane.gateway.lesson;

import org.jspecify.annotations.NullMarked;
