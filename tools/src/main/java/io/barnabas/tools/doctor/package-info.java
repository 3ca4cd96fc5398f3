/**
 * {@code kafka-doctor.sh}: checks a cluster step by step, and explains which step fails and what to check. One class
 * per step. {@code Preflight} checks a broker before its replacement. It changes nothing unless a round trip is requested.
 */
package io.barnabas.tools.doctor;
