/** Clusters that replicate through restarts, kills, broken networks and a lost ZooKeeper. */
package io.barnabas.tests.integration.replication;
