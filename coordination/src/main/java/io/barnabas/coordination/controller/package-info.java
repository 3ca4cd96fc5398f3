/**
 * Runs the controller: elections, reading the cluster's state, watches, and persisting decisions. The rules themselves are
 * in {@code io.barnabas.controller}.
 */
@NullMarked
package io.barnabas.coordination.controller;

import org.jspecify.annotations.NullMarked;
