/** The simulated ZooKeeper, with session expiry, broken connections and lost replies. */
package io.barnabas.simulation.store;
