package io.barnabas.console.messages;

import io.barnabas.common.search.Message;
import java.util.Map;

/** The type of a downloaded file. Its methods return whole lines with their ends. */
interface DownloadFormat {
    String contentType();

    String fileEnding();

    /** The beginning of the file; can be empty. */
    String header();

    String message(Message message);

    String note(String note);

    /** Says that the download is incomplete, and where to continue in each partition if that is known. */
    String problem(String problem, Map<Integer, Long> nextOffsets);
}
