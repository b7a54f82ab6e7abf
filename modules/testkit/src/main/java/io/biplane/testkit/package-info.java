/**
 * What tests of several modules share.
 *
 * <p>Entry types: {@link io.biplane.testkit.Golden}, files whose content a test prints;
 * {@link io.biplane.testkit.FakeDisk}, a disk whose syncs end when the test says so;
 * {@link io.biplane.testkit.ChildJvm}, another virtual machine; {@link io.biplane.testkit.Slice},
 * the seeds and samples of a build.
 *
 * <p>Leaves out: fixtures of one module, which lie beside its tests. Not published; no module's
 * main code may use it. The kernel's own tests cannot use it, for the disk is the kernel's.
 *
 * <p>Thread and time: the test's thread; no time.
 */
package io.biplane.testkit;
