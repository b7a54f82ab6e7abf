/**
 * Seeds that showed a failure, and the file that keeps them beside the sources.
 *
 * <p>Entry types: {@link io.biplane.junit.seeds.Corpus}; {@link io.biplane.junit.seeds.Folders} for
 * where files of a test go, and {@link io.biplane.junit.seeds.Attachment} for who is told of them.
 * {@link io.biplane.junit.seeds.SkippedVariant} tells of a variant that no seed has run,
 * {@link io.biplane.junit.seeds.OmittedSteps} of steps that none has drawn.
 *
 * <p>Left out: what a failure was in full; its seed shows it again. Files are added to at their end
 * alone.
 */
package io.biplane.junit.seeds;
