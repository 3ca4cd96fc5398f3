/** The simulated remote store of tiered storage, and its faults. */
package io.barnabas.simulation.tier;
