/**
 * A page of distributions: how long each phase of something took, over many samples, beside what is
 * published.
 *
 * <p>Entry type: {@link io.biplane.report.distribution.DistributionPage}. One file without network
 * access or script; equal samples give equal bytes.
 *
 * <p>Left out: where the samples come from, and the drawing
 * ({@link io.biplane.report.picture.DistributionPicture}).
 */
package io.biplane.report.distribution;
