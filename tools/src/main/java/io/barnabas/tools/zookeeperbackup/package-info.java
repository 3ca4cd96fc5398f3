/**
 * {@code zookeeper-backup.sh}: saves a cluster's znodes, and writes them to an empty ZooKeeper again, reconciled with the brokers' disks.
 * {@code Reconciliation} makes the plan, and touches neither ZooKeeper nor a file.
 */
package io.barnabas.tools.zookeeperbackup;
