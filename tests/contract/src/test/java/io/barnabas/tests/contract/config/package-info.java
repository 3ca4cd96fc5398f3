/** Compares our configuration classes with Apache Kafka's: keys, values and errors. */
package io.barnabas.tests.contract.config;
