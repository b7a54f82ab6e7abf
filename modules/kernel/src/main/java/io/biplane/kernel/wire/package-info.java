/**
 * Messages between processes as bytes.
 *
 * <p>Entry type: {@link io.biplane.kernel.wire.WireCodecs}, the registry that writes and reads
 * frames. A {@link io.biplane.kernel.wire.WireCodec} belongs to one class of
 * {@link io.biplane.kernel.host.WireMessage}; it writes with a
 * {@link io.biplane.kernel.wire.WireWriter}, which knows references to actors too.
 *
 * <pre>
 *   frame    length (4) | CRC-32C of the rest (4) | destination | type | format version | body
 *   service  1 | name
 *   actor    2 | system | uid (4) | names of the path, from the actor up
 * </pre>
 *
 * <p>Leaves out: the codecs, which lie beside the messages; who is connected to whom
 * ({@code kernel.network}).
 *
 * <p>Invariants: a type number belongs to one class for ever; the size is known without encoding
 * and equals the length of the encoding; bytes that are no message give a
 * {@link io.biplane.base.codec.CorruptDataException} and nothing else.
 *
 * <p>Thread and time: a registry is immutable, any thread; no time.
 */
package io.biplane.kernel.wire;
