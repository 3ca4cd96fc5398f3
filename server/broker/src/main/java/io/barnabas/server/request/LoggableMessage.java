package io.barnabas.server.request;

import io.barnabas.common.config.UrlSecrets;
import io.barnabas.common.message.json.MessageJson;
import io.barnabas.common.protocol.ApiMessage;
import io.barnabas.server.config.BrokerSecrets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns requests and responses into JSON for logs. Everything that logs a message uses this class, because it is the one
 * place that hides secrets.
 */
public final class LoggableMessage {
    /** Replaces a secret, as in Apache Kafka. */
    public static final String HIDDEN = "[hidden]";

    /**
     * Fields that let their reader log in as another user: SASL tokens, the HMACs of delegation tokens, and SCRAM
     * credentials. An envelope contains another request. With the secret and the hashes of an erasure, its keys could be guessed.
     */
    private static final Set<String> SECRETS =
            Set.of("authBytes", "hmac", "salt", "saltedPassword", "requestData", "responseData", "secret", "hashes");

    private static final byte BROKER_LOGGER = 8;

    private LoggableMessage() {}

    /** Returns the fields of a message by name, in the order of the specification. Records are replaced by their size. */
    public static Map<String, Object> of(ApiMessage message, short version) {
        Map<String, Object> json = MessageJson.of(message, version);
        hideSecrets(json, false);
        return json;
    }

    /**
     * Replaces the secrets in a JSON object and in all that it contains.
     *
     * @param isLogger whether the settings in this object are log levels, whose names are unknown and no secrets
     */
    private static void hideSecrets(Map<String, Object> json, boolean isLogger) {
        boolean hasLevels = isLogger || Byte.valueOf(BROKER_LOGGER).equals(json.get("resourceType"));
        for (Map.Entry<String, Object> field : json.entrySet()) {
            Object value = field.getValue();
            if (value instanceof Map<?, ?>) {
                hideSecrets(object(value), hasLevels);
            } else if (value instanceof List<?> list) {
                hideSecrets(list, hasLevels, field.getKey().equals("configs"));
            } else if (value != null && SECRETS.contains(field.getKey())) {
                field.setValue(HIDDEN);
            }
        }
    }

    private static void hideSecrets(List<?> list, boolean isLogger, boolean isSettings) {
        for (Object element : list) {
            if (!(element instanceof Map<?, ?>)) {
                return;
            }
            Map<String, Object> json = object(element);
            if (isSettings && !isLogger && json.get("value") != null && mayBeSecret(json)) {
                json.put("value", HIDDEN);
            }
            hideSecrets(json, isLogger);
        }
    }

    private static boolean mayBeSecret(Map<String, Object> setting) {
        String name = (String) setting.get("name");
        return BrokerSecrets.mayBeSecret(name) || UrlSecrets.areIn(name, (String) setting.get("value"));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> object(Object json) {
        return (Map<String, Object>) json;
    }
}
