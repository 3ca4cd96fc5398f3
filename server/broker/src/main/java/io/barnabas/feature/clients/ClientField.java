package io.barnabas.feature.clients;

import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The parts of a client's identity. */
public enum ClientField {
    USER("User", "(logging in)"),
    CLIENT_ID("Client id", "(none)"),
    ADDRESS("Address", ""),
    SOFTWARE("Software", "(unknown)");

    private final String title;
    private final String ifEmpty;

    ClientField(String title, String ifEmpty) {
        this.title = title;
        this.ifEmpty = ifEmpty;
    }

    public String title() {
        return title;
    }

    @Nullable
    String of(DescribedClient client) {
        return switch (this) {
            case USER -> client.user();
            case CLIENT_ID -> client.clientId();
            case ADDRESS -> client.address();
            case SOFTWARE -> client.software();
        };
    }

    /** Formats a value for people. It escapes characters that could control a terminal or reorder the text around them. */
    String text(@Nullable String value) {
        if (value == null || value.isEmpty()) {
            return value == null ? "(others)" : ifEmpty;
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (Character.getType(c)) {
                case Character.CONTROL,
                        Character.FORMAT,
                        Character.SURROGATE,
                        Character.LINE_SEPARATOR,
                        Character.PARAGRAPH_SEPARATOR -> text.append(String.format("\\u%04x", (int) c));
                default -> text.append(c);
            }
        }
        return text.toString();
    }

    /** The name in options and URLs, such as {@code client-id}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
