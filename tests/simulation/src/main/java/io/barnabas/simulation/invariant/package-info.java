/** The invariants that must hold after every event, one per class, and the recorded history that they are checked against. */
package io.barnabas.simulation.invariant;
