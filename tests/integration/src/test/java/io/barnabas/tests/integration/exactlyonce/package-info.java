/**
 * End-to-end tests of exactly-once processing. Transactional applications run as separate processes with several client
 * libraries. The tests inject faults and compare the input with the output. The parent package has the fixtures for processes and
 * clusters.
 */
package io.barnabas.tests.integration.exactlyonce;
