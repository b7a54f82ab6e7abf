/** What actors are written with, beside Akka's own. */
package io.biplane.kernel.actor;
