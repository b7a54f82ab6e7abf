/**
 * Lesson files: scenarios with the key {@code lesson}, whose steps explain, ask for a prediction,
 * act and reveal measured values. docs/teaching.md describes the format.
 *
 * <p>Entry types: {@link io.biplane.scenario.lesson.LessonFile} and
 * {@link io.biplane.scenario.lesson.BundledLessons}. Nothing is run here.
 */
@NullMarked
package io.biplane.scenario.lesson;

import org.jspecify.annotations.NullMarked;
