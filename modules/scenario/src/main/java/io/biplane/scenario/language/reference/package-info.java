/**
 * What is printed from the keys: the JSON Schema, and the lists of {@code biplane list}.
 *
 * <p>Entry types: {@link io.biplane.scenario.language.reference.JsonSchema}
 * ({@code docs/scenario.schema.json}), {@link io.biplane.scenario.language.reference.Listing}. A
 * test holds the committed schema to what is printed here, and generates
 * {@code docs/reference/scenario-reference.md} from the same keys.
 *
 * <p>Left out: every fact about a key; those are in package {@code grammar}. Pure functions; same
 * code, same bytes.
 */
package io.biplane.scenario.language.reference;
