/**
 * What a session decides about text: how values are shown and how text is understood.
 *
 * <p>Entry type: {@link io.biplane.sql.types.style.TextStyle}, which the kinds of
 * {@code io.biplane.sql.types} take where their text is not the same for everybody.
 *
 * <p>Leaves out: the kinds themselves, so that it depends on nothing.
 *
 * <p>Thread and time: immutable; no clock.
 *
 * <p>Sources: PostgreSQL 15 manual §20.11.2.
 */
package io.biplane.sql.types.style;
