/**
 * Past runs as their folders tell them: side by side, and listed.
 *
 * <p>Entry types: {@link io.biplane.report.past.PastRun} reads a folder, of a run or of many seeds;
 * {@link io.biplane.report.past.Comparison} finds what differs between two;
 * {@link io.biplane.report.past.StorePage} lists those of a store;
 * {@link io.biplane.report.past.TestFolder} tells the folder of a JUnit test from others.
 *
 * <p>Only {@code results.json} or {@code summary.json}, {@code scenario.yaml}, {@code test.txt} and
 * names of folders are read, so runs of other builds can be compared as well. Left out: running
 * anything again.
 */
package io.biplane.report.past;
