package io.barnabas.server.plugin;

/** A plugin has thrown an exception, has timed out, or has too much work. The message names its class. */
public final class PluginException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param cause what the plugin has thrown; null if it has not answered */
    public PluginException(String message, Throwable cause) {
        super(message, cause);
    }
}
