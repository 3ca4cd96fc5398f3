/**
 * Tests with real processes: the user's scripts, ZooKeeper, and both Apache's and our brokers and clients. Every wait has a
 * condition and a deadline. Each test stops the processes that it started by their handles.
 */
package io.barnabas.tests.integration;
