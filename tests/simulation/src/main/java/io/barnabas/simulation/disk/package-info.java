/** In-memory disks. Their data survives the end of a process. Unflushed data may be lost in a power failure. */
package io.barnabas.simulation.disk;
