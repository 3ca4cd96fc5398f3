/**
 * The controller's rules as pure functions. {@code decide} computes what follows from an event and the current state,
 * and {@code replay} applies the written records to the state. Requests to brokers are data. The rules use no threads,
 * clocks, random numbers, sockets or ZooKeeper. {@code io.barnabas.coordination} runs them.
 */
@NullMarked
package io.barnabas.controller;

import org.jspecify.annotations.NullMarked;
