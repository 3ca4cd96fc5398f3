/** The executors that the core and the features share. The wiring provides their threads, or the simulation does. */
package io.barnabas.server.threads;
