package io.barnabas.tools.console;

import io.barnabas.clients.producer.ProducerRecord;
import java.io.IOException;

/** Makes records of the input of the console producer. */
@FunctionalInterface
interface MessageReader {
    /**
     * The next record, or null at the end of the input.
     *
     * @throws ToolException if the input is not a record
     */
    ProducerRecord<byte[], byte[]> read() throws IOException;
}
