/**
 * Encryption at the border: a certificate that is made once and kept, and a client's TLS on a
 * socket that does not block.
 *
 * <p>Entry types: {@link io.biplane.gateway.tls.ServerCertificate} and
 * {@link io.biplane.gateway.tls.StartupChannel}.
 *
 * <p>Invariants: what is behind the border sees plain bytes only, so a recording does not depend on
 * keys; the private key is readable for its owner alone; nothing that a client sent before it was
 * answered about encryption counts as having been encrypted.
 *
 * <p>Left out: certificates of clients, and TLS for the web console.
 *
 * <p>Thread and time: the sockets' thread; the certificate is made on one of its own, in real time.
 *
 * <p>Sources: RFC 5280 (certificates), PostgreSQL 15 manual §55.2.10 (SSL session encryption).
 */
package io.biplane.gateway.tls;
