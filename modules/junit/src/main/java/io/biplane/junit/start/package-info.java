/**
 * What a test's JVM does beside JUnit's own start, so that the first test begins sooner.
 *
 * <p>Entry type: {@link io.biplane.junit.start.EarlyClasses}, which JUnit finds as a service.
 *
 * <p>Left out: archives of classes. Java takes no folders of classes into one, and a build's class
 * path begins with two.
 */
package io.biplane.junit.start;
