package io.barnabas.tests.integration;

/** The broker implementation that a test runs against. */
public enum Product {
    APACHE,
    BARNABAS;

    public Product other() {
        return this == APACHE ? BARNABAS : APACHE;
    }
}
