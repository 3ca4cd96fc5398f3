/**
 * The fixtures of tests with real processes: the user's scripts, ZooKeeper, and both Apache's and our brokers and
 * clients. Every wait has a condition and a deadline. Each test stops the processes that it started by their handles.
 *
 * <p>{@code SharedClusterIT} uses each feature once. All other tests are in the subpackages, by their subject.
 */
package io.barnabas.tests.integration;
