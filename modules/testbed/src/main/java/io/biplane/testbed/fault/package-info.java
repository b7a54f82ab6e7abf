/**
 * Faults of a simulated cluster from plain Java: begin one, keep its handle, end exactly it.
 *
 * <pre>
 * Faults faults = new Faults(simulation);
 * Fault stall = faults.begin(new HostFault.DiskStall(), List.of("n1", "n2"));
 * Fault cut = faults.partition(List.of(List.of("n1"), List.of("n2", "n3"))).until(30_000_000_000L);
 * ...
 * stall.end();                     // the partition goes on
 * </pre>
 *
 * <p>Entry type: {@link io.biplane.testbed.fault.Faults}. The verbs of a scenario are a thin layer
 * over it.
 *
 * <p>Invariants: a fault consists of rules of the kernel, one a machine or pair of sides; it is
 * over when the last of them is, whoever ended it. Faults overlap without knowing of each other.
 *
 * <p>Left out: the end of processes and machines, which are moments ({@code SimNode.kill},
 * {@code SimNode.powerOff}).
 *
 * <p>Thread and time: everything runs on the thread that runs the simulation, in its virtual time;
 * methods are control, not for actors.
 */
package io.biplane.testbed.fault;
