package io.barnabas.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {
    @ParameterizedTest
    @ValueSource(strings = {"orders", "User:alice", "a:1,b:2/kafka", "retention.ms=-1"})
    void shouldLeaveAPlainWordAsItIs(String word) {
        assertEquals(word, ShellWord.quote(word));
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no bash")
    @ValueSource(
            strings = {"", "old test --group billing", "it's \"$(echo x)\" `echo y` \\", "~", "*", "a\n'\\\033\u009bü1"
            })
    void shouldGiveAShellOneArgumentWithoutControlCharacters(String name) throws IOException {
        // Given
        String word = ShellWord.quote(name);

        // When
        Process shell = new ProcessBuilder("bash").start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(("printf '<%s>' " + word + " end").getBytes(UTF_8));
        }

        // Then
        assertEquals("<" + name + "><end>", new String(shell.getInputStream().readAllBytes(), UTF_8));
        assertTrue(word.chars().noneMatch(Character::isISOControl), word);
    }
}
