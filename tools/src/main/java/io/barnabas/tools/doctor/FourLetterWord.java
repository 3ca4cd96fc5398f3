package io.barnabas.tools.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends a four-letter command to ZooKeeper. ZooKeeper answers in text and closes the connection. */
final class FourLetterWord {
    private static final int MAX_RESPONSE_BYTES = 16 * 1024;

    private FourLetterWord() {}

    /**
     * @param word must be allowed by ZooKeeper's default settings: only {@code srvr} is
     * @return the answer, null when there is none
     */
    static String sendRequest(InetSocketAddress address, String word, int timeoutMs) {
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            byte[] answer = socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES);
            return answer.length == 0 ? null : new String(answer, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return null;
        }
    }
}
