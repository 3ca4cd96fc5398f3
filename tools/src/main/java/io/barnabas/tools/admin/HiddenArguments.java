package io.barnabas.tools.admin;

import io.barnabas.cli.UsageException;
import io.barnabas.common.config.UrlSecrets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hides secrets of a command line before it is printed in an error message, which may be the log of a script. */
final class HiddenArguments {
    static final String HIDDEN = "[hidden]";

    /** A name that ends like the name of a secret, and the value after it. */
    private static final Pattern SECRET = Pattern.compile(
            "((?:password|secret|jaas\\.config|keystore\\.key|certificates|certificate\\.chain|token)\\s*=\\s*)"
                    + "(?:\\[[^\\]]*\\]?|[^,\\]]+)",
            Pattern.CASE_INSENSITIVE);

    private HiddenArguments() {}

    /** The text with {@link #HIDDEN} in the place of each secret. */
    static String in(String text) {
        return SECRET.matcher(UrlSecrets.hide(text)).replaceAll("$1" + Matcher.quoteReplacement(HIDDEN));
    }

    /** A usage error whose message repeats a part of the command line. */
    static UsageException mistake(String message) {
        return new UsageException(in(message));
    }
}
