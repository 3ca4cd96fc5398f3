/**
 * {@code kafka-dump-log.sh}: prints the files of a partition's directory as text.
 *
 * <p>It reads files of any length that may be damaged, without the broker's code. A segment passes through a window of
 * limited size, and every length in a file is checked against the file. It writes nothing and does not connect to a
 * broker.
 */
package io.barnabas.tools.dump;
