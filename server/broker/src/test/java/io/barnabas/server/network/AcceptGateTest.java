package io.barnabas.server.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.server.network.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.netty.channel.ChannelConfig;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.junit.jupiter.api.Test;

class AcceptGateTest {
    private final ConnectionQuotas roomForOne = new ConnectionQuotas(ConnectionLimits.DEFAULT, 1);

    @Test
    void shouldKeepAcceptingIfAConnectionClosesJustBeforeThePause() {
        // Given
        EmbeddedChannel connection = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
        EmbeddedChannel server = new EmbeddedChannel(gate()) {
            /** The gate calls it to pause. Connections close on other threads, so one can do so at this moment. */
            @Override
            public ChannelConfig config() {
                if (roomForOne.total() == 1) {
                    connection.close();
                }
                return super.config();
            }
        };

        // When
        server.writeInbound(connection);

        // Then
        assertEquals(0, roomForOne.total());
        assertTrue(server.config().isAutoRead());
    }

    private AcceptGate gate() {
        return new AcceptGate(
                new ListenerEndpoint("PLAINTEXT", ListenerSecurity.PLAINTEXT, "127.0.0.1", 0),
                roomForOne,
                new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM).connections(),
                () -> 0,
                new ListenerMetrics(),
                () -> {});
    }
}
