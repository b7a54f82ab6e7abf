/**
 * What goes wrong with a machine, as data: faults that are begun, listed, overlap, and end each
 * alone.
 *
 * <p>Entry types: {@code HostFault} (the kinds), {@code ActiveFault} (one in force, and the handle
 * that ends it). {@code Host.begin} puts one in force, {@code Host.faults} lists them.
 *
 * <p>Invariants: a machine has properties of its own (speed, sync latency, capacity, drift), which
 * no fault changes; what it does at an instant is what the faults in force at that instant say
 * together over them. So the end of one fault leaves the others, and the end of the last leaves the
 * machine as it would be had none been begun; only the time a drifting clock has gained stays, as
 * on a real machine.
 *
 * <p>Left out: faults of links, which are rules of {@code io.biplane.kernel.network}; the end of a
 * process and the loss of power, which are moments, not states ({@code Host.kill},
 * {@code Host.powerOff}).
 *
 * <p>Thread and time: everything runs on the thread that runs the simulation, in its virtual time.
 */
package io.biplane.kernel.fault;
