package io.barnabas.common.config;

import java.util.regex.Pattern;

/** Hides the secrets inside URLs: the login before {@code @}, and parameters with names such as {@code password} or {@code token}. */
public final class UrlSecrets {
    /**
     * Matches the login up to the last {@code @} of a URL, because people write this character and slashes into passwords without encoding
     * them.
     */
    private static final Pattern LOGIN = Pattern.compile("^[^\\s\"]+(?=@)");
    /** Matches the login in an address that a user wrote. The scheme may be missing, and a password may contain spaces and commas. */
    private static final Pattern LOGIN_IN_ADDRESS = Pattern.compile("(?s)^((?:\\w+://)?).*(?=@)");

    private static final Pattern PARAMETER = Pattern.compile(
            "(?i)([?&;][\\w.-]*(?:pass|passwd|password|pwd|auth|credentials?|secret|token|key|sig|signature)=)[^&;\\s\"]+");

    private UrlSecrets() {}

    /** Returns a message without the secrets of its URLs. */
    public static String hide(String text) {
        if (!text.contains("://")) {
            return text;
        }
        String[] parts = text.split("://", -1);
        for (int i = 1; i < parts.length; i++) {
            parts[i] = LOGIN.matcher(parts[i]).replaceFirst(Password.HIDDEN);
        }
        return hideParameters(String.join("://", parts));
    }

    /** Returns the value of a setting without its secrets. Null stays. */
    public static String hideInSetting(String name, String value) {
        if (value == null) {
            return null;
        }
        return name.endsWith(".url") ? hideInAddress(value) : hide(value);
    }

    /** Returns a text that is meant as an address without its secrets, even if it is not a valid URL. */
    public static String hideInAddress(String text) {
        return hideParameters(LOGIN_IN_ADDRESS.matcher(text).replaceFirst("$1" + Password.HIDDEN));
    }

    /** Whether the value of a setting has such a secret. It may be null. */
    public static boolean areIn(String name, String value) {
        return value != null && !value.equals(hideInSetting(name, value));
    }

    private static String hideParameters(String text) {
        return PARAMETER.matcher(text).replaceAll("$1" + Password.HIDDEN);
    }
}
