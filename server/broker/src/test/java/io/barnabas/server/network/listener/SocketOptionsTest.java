package io.barnabas.server.network.listener;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.barnabas.server.network.listener.SocketServerConfig.SocketOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "102400, 127.0.0.2, 127.0.0.1, 102400",
        "102400, 10.0.0.1, 10.0.0.1, 102400",
        "102400, 10.0.0.1, 10.0.0.2, -1",
        "1048576, 10.0.0.1, 10.0.0.2, 1048576",
        "-1, 127.0.0.1, 127.0.0.1, -1"
    })
    void shouldUseTheDefaultSendBufferOnlyWithinThisMachine(int configured, String local, String remote, int expected)
            throws UnknownHostException {
        SocketOptions options = new SocketOptions(configured, -1, 50);

        assertEquals(expected, options.sendBufferBytes(InetAddress.getByName(local), InetAddress.getByName(remote)));
    }
}
