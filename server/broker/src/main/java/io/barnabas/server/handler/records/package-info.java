/** The handlers that write, read and delete the records of partitions, and find their offsets. */
package io.barnabas.server.handler.records;
