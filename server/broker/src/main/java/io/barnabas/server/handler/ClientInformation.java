package io.barnabas.server.handler;

import io.barnabas.server.security.ClientText;

/** The name and version of the client's software (KIP-511). */
public record ClientInformation(String softwareName, String softwareVersion) {
    /** The information of a client that sent no software name. */
    public static final ClientInformation UNKNOWN = new ClientInformation("unknown", "unknown");

    /** Shortens name and version, because a client sends them before its login, and the metrics keep them. */
    public ClientInformation {
        softwareName = ClientText.shorten(softwareName);
        softwareVersion = ClientText.shorten(softwareVersion);
    }
}
