package io.barnabas.common.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.util.List;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;
import org.apache.log4j.PatternLayout;
import org.apache.log4j.WriterAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogTextTest {
    private final Logger logger = Logger.getLogger(LogTextTest.class);
    private final StringWriter log = new StringWriter();

    @BeforeEach
    void configure() {
        logger.addAppender(new WriterAppender(new PatternLayout("[%p] %m%n"), log));
        LogText.protectLog();
    }

    @AfterEach
    void removeAppender() {
        logger.removeAllAppenders();
    }

    @Test
    void shouldIndentLaterLinesAndEscapeOtherControlCharacters() {
        // When
        logger.error("group a\n[INFO] forged\r\n\tindented\r[INFO] b" + (char) 27 + "[2K");
        // Then
        assertEquals(
                List.of("[ERROR] group a", "\t[INFO] forged", "\tindented\\u000d[INFO] b\\u001b[2K"),
                log.toString().lines().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"org.apache.hc.client5.http.wire", "software.amazon.awssdk.request"})
    void shouldDropWhatTheClientOfS3LogsAtDebug(String name) {
        // Given
        Logger client = Logger.getLogger(name);
        client.addAppender(new WriterAppender(new PatternLayout("%m"), log));
        LogText.protectLog();
        client.setLevel(Level.DEBUG);
        // When
        client.debug("X-Amz-Security-Token: secret");
        client.warn("slow");
        client.removeAllAppenders();
        // Then
        assertEquals("slow", log.toString());
    }

    @Test
    void shouldIndentOnlyTheMessagesInAStackTrace() {
        // When
        logger.error("failed", new IllegalStateException("a\n[INFO] forged", new Error("b\n[INFO] forged")));
        // Then
        assertEquals(
                List.of("[ERROR] failed", "java.lang.IllegalStateException: a", "Caused by: java.lang.Error: b"),
                log.toString().lines().filter(line -> !line.startsWith("\t")).toList());
        assertTrue(log.toString().lines().anyMatch(line -> line.startsWith("\tat io.barnabas.")));
    }
}
