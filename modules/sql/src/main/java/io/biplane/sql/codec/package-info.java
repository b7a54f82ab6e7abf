/**
 * Plans and values as bytes: what SQL instances hand each other.
 *
 * <p>Entry types: {@link io.biplane.sql.codec.PlanCodec} for logical and physical plans,
 * {@link io.biplane.sql.codec.ValueCodec} for values.
 *
 * <p>Leaves out: messages, whose codecs lie with them and use these; what is stored, which has
 * formats of its own ({@code io.biplane.sql.catalog}, {@code io.biplane.sql.types}).
 *
 * <p>Invariants: what is read equals what was written, and its bytes are the same; nothing with
 * behaviour is written, functions and types go by signature; no bytes lead to another exception
 * than {@link io.biplane.base.codec.CorruptDataException}, or to more memory than a multiple of
 * their number.
 *
 * <p>Thread and time: pure functions; no time.
 */
package io.biplane.sql.codec;
