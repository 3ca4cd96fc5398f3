/**
 * The base of the commands of {@code bin/}. Each command is one Picocli class in a subpackage. The output that scripts parse
 * is that of Apache Kafka 3.9, on the same streams. Unlike there, every failure gives an exit code other than 0.
 *
 * <p>Users wait for a command's start, so this package loads nothing before it is needed: no logging backend before the
 * first log line, and no usage text before it is printed. Sockets, threads and protocol messages belong to {@code
 * io.barnabas.clients}.
 */
package io.barnabas.tools;
