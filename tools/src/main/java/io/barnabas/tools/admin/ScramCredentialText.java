package io.barnabas.tools.admin;

import io.barnabas.common.config.Password;
import io.barnabas.common.security.scram.ScramMechanism;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A credential on the command line: {@code iterations=8192,password=x}.
 *
 * @param iterations rounds of the hash, at least the minimum of the mechanism
 */
record ScramCredentialText(int iterations, Password password) {
    private static final Pattern FORMAT = Pattern.compile("(?:iterations=(-?[0-9]*),)?password=(.*)");
    /** Stands for the default. */
    private static final String DEFAULT = "-1";

    /**
     * Reads the value of a mechanism.
     *
     * @param mechanismText the name of the mechanism for messages
     * @throws IllegalArgumentException if it cannot be used; the message contains no password
     */
    static ScramCredentialText parse(ScramMechanism mechanism, String mechanismText, String text) {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches()) {
            // Whatever stands after an equals sign may be the password.
            throw new IllegalArgumentException("Invalid credential property " + mechanism + "="
                    + text.replaceAll("((?:^|,)(?!iterations=)[^=,]*=).*", "$1" + HiddenArguments.HIDDEN));
        }
        String given = fields.group(1);
        int iterations =
                given == null || given.equals(DEFAULT) ? ScramMechanism.MIN_ITERATIONS : Integer.parseInt(given);
        if (iterations < ScramMechanism.MIN_ITERATIONS) {
            throw new IllegalArgumentException("Iterations " + iterations + " is less than the minimum "
                    + ScramMechanism.MIN_ITERATIONS + " required for " + mechanismText);
        }
        return new ScramCredentialText(iterations, new Password(fields.group(2)));
    }
}
