/**
 * What the start of ZooKeeper, of a broker and of the schema registry has in common: the checks of
 * folders and addresses, and the report to the start script.
 */
package io.barnabas.startup;
