/**
 * Bytes of everything that leaves a process: messages on the wire and records on a disk.
 *
 * <p>Entry types: {@link io.biplane.base.codec.ByteWriter} appends,
 * {@link io.biplane.base.codec.ByteReader} reads in the same order,
 * {@link io.biplane.base.codec.CorruptDataException} says what is wrong with bytes that no writer
 * has made.
 *
 * <p>Two ways to grow. A <em>section</em> has its length before it: what a newer writer appends to
 * it, an older reader skips. A <em>format version</em> before it tells readers that what they know
 * of it has changed; one from the future is refused.
 *
 * <p>Records of ranges and disks have the format that the active cluster version allows:
 * {@link io.biplane.base.codec.RecordFormat}, with a writer and a reader of their own.
 *
 * <p>Leaves out: what the bytes mean; codecs lie beside the types they write.
 *
 * <p>Invariants: what is written is read back equal; equal values have equal bytes; a reader never
 * allocates more than a small multiple of the bytes that are left, whatever a length says; a writer
 * that counts comes to the length of what it would have written.
 *
 * <p>Thread and time: one use, one owner; no time.
 *
 * <p>Sources: variable-length numbers and zigzag are those of Protocol Buffers' encoding.
 */
package io.biplane.base.codec;
