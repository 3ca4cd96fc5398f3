package io.barnabas.server.network;

import io.barnabas.common.Time;
import io.barnabas.common.logging.LogLimit;
import io.barnabas.common.logging.LogText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one line per connection that is closed because of its peer's behaviour. It limits the number of lines, so that a
 * client cannot fill the disk with them. Thread-safe.
 */
public final class PeerLogger {
    // Apache's text and logger, because monitoring systems look for them.
    private static final Logger LOG = LoggerFactory.getLogger("org.apache.kafka.common.network.Selector");

    private static final int MAX_REASON_CHARS = 1_000;
    private final LogLimit limit;
    private final String prefix;

    public PeerLogger(int brokerId, Time time) {
        this.limit = new LogLimit(time);
        this.prefix = "[SocketServer listenerType=ZK_BROKER, nodeId=" + brokerId + "]";
    }

    /** Logs that a connection was closed, and why. */
    void closing(String peer, String connectionId, String reason) {
        String text = printable(reason);
        String end = limit.admit();
        if (end == null) {
            LOG.debug(
                    "{} Unexpected error from {} (channelId={}); closing connection: {}",
                    prefix,
                    peer,
                    connectionId,
                    text);
            return;
        }
        LOG.warn(
                "{} Unexpected error from {} (channelId={}); closing connection: {}{}",
                prefix,
                peer,
                connectionId,
                text,
                end);
    }

    /** Logs that a client could not log in, and why. */
    public void failedLogin(String peer, String connectionId, @Nullable String reason) {
        String text = printable(reason);
        String end = limit.admit();
        if (end == null) {
            LOG.debug("{} Failed authentication with {} (channelId={}) ({})", prefix, peer, connectionId, text);
            return;
        }
        LOG.info("{} Failed authentication with {} (channelId={}) ({}){}", prefix, peer, connectionId, text, end);
    }

    /** Shortens and escapes a reason. It can contain text that the client has chosen, such as a mechanism or the name in a certificate. */
    private static String printable(@Nullable String reason) {
        String text = String.valueOf(reason);
        return LogText.escape(text.length() > MAX_REASON_CHARS ? text.substring(0, MAX_REASON_CHARS) + "..." : text);
    }
}
