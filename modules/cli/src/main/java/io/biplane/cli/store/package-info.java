/** Past runs as the commands use them: their scenario files and replay checkpoints. */
package io.biplane.cli.store;
