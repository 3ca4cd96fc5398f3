/** The disks of a machine with the real logs on them, and the checker's view of their files. */
package io.barnabas.simulation.disk;
