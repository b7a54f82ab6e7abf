/**
 * The rules of the project as tests: what may depend on what, and which calls are banned.
 *
 * <p>Two kinds: rules over compiled classes (ArchUnit) and rules over source files. A ban names its
 * replacement; an exception is written in the rule with its reason.
 */
package io.biplane.architecture;
