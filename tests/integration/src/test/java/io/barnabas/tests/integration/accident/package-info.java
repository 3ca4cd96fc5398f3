/** Accidents of operators and machines, with the same steps on Apache's brokers and on ours. */
package io.barnabas.tests.integration.accident;
