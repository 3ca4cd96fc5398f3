package io.barnabas.common.security.scram;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.security.sasl.SaslException;

/** The fields {@code name=value} of one SCRAM message. They have a fixed order (RFC 5802, section 5.1). */
public final class ScramFields {
    private final List<String> fields;
    private int next;

    public ScramFields(String message) {
        this.fields = List.of(message.split(",", -1));
    }

    /**
     * The value of the next field.
     *
     * @throws SaslException if the next field has another name
     */
    public String take(char name) throws SaslException {
        if (next < fields.size() && is(name)) {
            return fields.get(next++).substring(2);
        }
        throw new SaslException("Invalid SCRAM message: the field " + name + " is missing");
    }

    public byte[] takeBase64(char name) throws SaslException {
        try {
            return Base64.getDecoder().decode(take(name));
        } catch (IllegalArgumentException e) {
            throw new SaslException("Invalid SCRAM message: the field " + name + " is not in base64", e);
        }
    }

    /** Whether the next field has this name. */
    public boolean is(char name) {
        return next < fields.size() && fields.get(next).startsWith(name + "=");
    }

    /** The fields that are left: extensions. */
    public List<String> rest() {
        return new ArrayList<>(fields.subList(next, fields.size()));
    }

    /** A user name without the characters that separate fields. */
    static String escape(String name) {
        return name.replace("=", "=3D").replace(",", "=2C");
    }

    /**
     * Restores a user name from its escaped form.
     *
     * @throws SaslException if the name contains an equals sign that is no escape
     */
    public static String unescape(String escaped) throws SaslException {
        String name = escaped.replace("=2C", ",").replace("=3D", "\0");
        if (name.indexOf('=') >= 0 || escaped.indexOf('\0') >= 0) {
            throw new SaslException("Invalid SCRAM message: the user name is not escaped");
        }
        return name.replace('\0', '=');
    }
}
