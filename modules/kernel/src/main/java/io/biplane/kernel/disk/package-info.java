/**
 * A machine's disk: volumes that outlive processes, syncs that take time, and the ways in which
 * disks fail.
 *
 * <p>Entry types: {@code SimDisk} for control and faults; {@code DeviceSpec} says how fast one is;
 * {@code ProcessDisk} is what actors see through the port {@code io.biplane.kernel.host.Disk};
 * {@code SimulatedVolumes} is for the stores that have a simulated form.
 *
 * <p>Invariants: a kill keeps every write; a power loss undoes exactly the changes no completed
 * sync covers, newest first, save for a torn tail, which spares a prefix of each volume's; syncs
 * complete in the order asked for, and each covers all volumes.
 *
 * <p>Left out: several devices a machine, writes that begin before their sync, compactions, and
 * pages that a failed sync marks clean (after a failure here a later sync covers them; Linux may
 * drop them).
 *
 * <p>Thread and time: everything runs on the thread that runs the simulation, in its virtual time.
 */
package io.biplane.kernel.disk;
