/**
 * Pictures in which virtual time runs downwards: messages between machines, operations of clients.
 *
 * <p>Entry types: {@link io.biplane.report.sequence.MessagePicture},
 * {@link io.biplane.report.sequence.TrackPicture}. Both show in full what is out of the ordinary
 * and fold what repeats itself, so that a picture of seconds is a few screens long and says what it
 * leaves out.
 *
 * <p>Equal results give equal bytes. Left out: pictures over a horizontal axis of time (package
 * {@code picture}).
 */
package io.biplane.report.sequence;
