package io.barnabas.server.network.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.barnabas.common.Time;
import io.barnabas.common.security.SecurityProtocol;
import io.barnabas.server.config.CommonHeap;
import io.barnabas.server.config.HeapShare;
import io.barnabas.server.network.TestSecurity;
import io.barnabas.server.network.listener.SocketServerConfig.ConnectionLimits;
import io.barnabas.server.quota.ClientQuotas;
import io.barnabas.server.quota.QuotaWindows;
import io.barnabas.server.security.listener.ListenerSecurity;
import io.netty.channel.ChannelConfig;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptGateTest {
    private final ConnectionQuotas roomForOne = new ConnectionQuotas(ConnectionLimits.DEFAULT, HeapShare.fixed(1));

    @Test
    void shouldKeepAcceptingIfAConnectionClosesJustBeforeThePause() {
        // Given
        EmbeddedChannel connection = connection();
        EmbeddedChannel server = new EmbeddedChannel(gate(ListenerSecurity.PLAINTEXT, roomForOne)) {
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

    @ParameterizedTest
    @CsvSource({"256, 5824", "512, 10752", "1024, 10752", "4096, 42504"})
    void shouldAcceptAsManyTlsConnectionsAsTheHeapHolds(long heapMib, int expected) {
        // Given the heap of all connections but three, at 8 KiB each
        var quotas = new ConnectionQuotas(
                ConnectionLimits.DEFAULT, CommonHeap.of((heapMib - 48) << 20).connections());
        quotas.tryAdd("CLIENTS", InetAddress.getLoopbackAddress(), (expected - 3) * 8 * 1024);
        EmbeddedChannel server = new EmbeddedChannel(gate(TestSecurity.listener(SecurityProtocol.SSL), quotas));
        List<EmbeddedChannel> last = List.of(connection(), connection(), connection());

        // When, then
        server.writeInbound(last.get(0), last.get(1));
        assertTrue(server.config().isAutoRead());
        server.writeInbound(last.get(2));
        assertFalse(server.config().isAutoRead());
        last.forEach(EmbeddedChannel::close);
    }

    @Test
    void shouldKeepTheReserveOfBrokersWhenRequestsHaveTakenTheHeap() {
        // Given clients beyond the limit of 6 MiB, and a reserve of 2 MiB
        CommonHeap heap = CommonHeap.of(64 << 20);
        var limits = new ConnectionLimits(100, 100, Map.of(), -1, 100, Map.of(), "BROKERS");
        var quotas = new ConnectionQuotas(limits, heap.connections());
        quotas.tryAdd("CLIENTS", InetAddress.getLoopbackAddress(), 10 << 20);
        assertFalse(quotas.isHeapFull("CLIENTS"));
        heap.requests().measureWith(() -> 18 << 20);

        // When, then
        assertTrue(quotas.isHeapFull("CLIENTS"));
        quotas.tryAdd("BROKERS", InetAddress.getLoopbackAddress(), (2 << 20) - 1);
        assertFalse(quotas.isHeapFull("BROKERS"));
        quotas.tryAdd("BROKERS", InetAddress.getLoopbackAddress(), 1);
        assertTrue(quotas.isHeapFull("BROKERS"));
    }

    private static EmbeddedChannel connection() {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
    }

    private static AcceptGate gate(ListenerSecurity security, ConnectionQuotas quotas) {
        return new AcceptGate(
                new ListenerEndpoint("CLIENTS", security, "127.0.0.1", 0),
                quotas,
                new ClientQuotas(QuotaWindows.DEFAULT, QuotaWindows.DEFAULT, Time.SYSTEM).connections(),
                () -> 0,
                new ListenerMetrics(),
                () -> {});
    }
}
