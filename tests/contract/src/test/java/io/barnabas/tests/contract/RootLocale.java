package io.barnabas.tests.contract;

import java.util.Locale;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a test class in the root locale. Apache's {@code KafkaConfig} refuses its own defaults in a Turkish one. */
public final class RootLocale implements BeforeAllCallback, AfterAllCallback {
    private final Locale original = Locale.getDefault();

    @Override
    public void beforeAll(ExtensionContext context) {
        Locale.setDefault(Locale.ROOT);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Locale.setDefault(original);
    }
}
