/** The logging filter of the command's process. */
package io.biplane.cli.process;
