package io.barnabas.coordination.zookeeper;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/**
 * The state of the ZooKeeper servers as seen from this host.
 *
 * @param answers whether a session is worth trying
 * @param patienceMs for how long a server that is just starting can look like this, in milliseconds
 * @param reason one clause about each server that does not serve
 * @param advice a sentence for the operator, or null if the usual advice applies
 */
record Finding(boolean answers, int patienceMs, String reason, String advice) {
    private static final int ANSWER_BYTES = 64;

    /** The patience for failures that waiting may fix. */
    static final int NO_LIMIT = Integer.MAX_VALUE;
    /** The patience for a server whose answer is not ZooKeeper's. */
    static final int DOUBTFUL_MS = 3_000;

    private static final Finding ANSWERS = new Finding(true, NO_LIMIT, "", null);

    static Finding silent(String reason) {
        return new Finding(false, NO_LIMIT, reason, null);
    }

    /** @param usual the usual advice: a sentence */
    String text(String usual) {
        return reason + ". " + (advice == null ? usual : advice);
    }

    /** Asks a connected server whether it serves. */
    static Finding ask(Socket socket, String name) throws IOException {
        String answer;
        try {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            byte[] bytes = socket.getInputStream().readNBytes(ANSWER_BYTES);
            answer = new String(bytes, StandardCharsets.UTF_8);
        } catch (SocketTimeoutException e) {
            return new Finding(
                    false,
                    DOUBTFUL_MS,
                    name + " accepts connections but does not speak ZooKeeper's protocol",
                    "If it is a port with TLS, set zookeeper.ssl.client.enable=true. Otherwise correct"
                            + " zookeeper.connect.");
        }
        if (answer.startsWith("Zookeeper version") || answer.startsWith("srvr is not executed")) {
            return ANSWERS;
        }
        if (answer.startsWith("This ZooKeeper instance is not currently serving")) {
            return silent("ZooKeeper at " + name + " has no quorum and does not serve");
        }
        return new Finding(false, DOUBTFUL_MS, name + " answers, but it is not ZooKeeper", null);
    }
}
