/**
 * SVG as text: shapes, labels whose room is known, numbers that are the same on every machine.
 *
 * <p>Entry type: {@link io.biplane.report.svg.Svg}. It writes presentation attributes only, on a
 * white ground, so that a picture looks the same where scripts and style sheets are blocked. A
 * label is set in a {@link io.biplane.report.svg.Lettering}, whose widths are Helvetica's; a
 * picture asks whether there is room before it writes one that it can do without. Equal input gives
 * equal bytes.
 *
 * <p>Left out: what a picture shows (packages {@code picture} and {@code sequence}).
 */
package io.biplane.report.svg;
