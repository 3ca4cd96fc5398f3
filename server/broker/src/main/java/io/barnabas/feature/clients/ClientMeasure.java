package io.barnabas.feature.clients;

import io.barnabas.common.Quantities;
import io.barnabas.common.message.DescribeClientsResponseData.DescribedClient;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The numbers by which clients can be sorted. */
public enum ClientMeasure {
    TIME("Time", DescribedClient::processingMsRate),
    REQUESTS("Requests", DescribedClient::requestRate),
    IN("In", DescribedClient::bytesInRate),
    OUT("Out", DescribedClient::bytesOutRate),
    ERRORS("Errors", DescribedClient::errorRate),
    THROTTLE("Throttle", DescribedClient::lastThrottleMs);

    private final String title;

    @SuppressWarnings("ImmutableEnumChecker") // A getter.
    private final ToDoubleFunction<DescribedClient> getter;

    ClientMeasure(String title, ToDoubleFunction<DescribedClient> getter) {
        this.title = title;
        this.getter = getter;
    }

    public String title() {
        return title;
    }

    double of(DescribedClient client) {
        return getter.applyAsDouble(client);
    }

    /** Formats a value for people, with its unit. */
    public String text(double value) {
        return switch (this) {
            case TIME -> String.format(Locale.ROOT, "%,.1f ms/s", value);
            case REQUESTS, ERRORS -> Quantities.rate(value);
            case IN, OUT -> Quantities.bytes(Math.round(value)) + "/s";
            case THROTTLE -> Quantities.duration(Math.round(value));
        };
    }

    /** The name in options and URLs. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
