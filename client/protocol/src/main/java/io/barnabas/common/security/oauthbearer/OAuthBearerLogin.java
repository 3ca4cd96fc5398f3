package io.barnabas.common.security.oauthbearer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.RenewalWindow;
import io.barnabas.common.security.sasl.SaslLogin;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The login of a client with OAuth tokens. A login after the time of renewal gets a new token first. A connection
 * re-authenticates before its token expires (KIP-368), so there is always such a login in time, and no thread is needed.
 */
public final class OAuthBearerLogin implements SaslLogin {
    private static final String EXTENSION = "extension_";
    private static final String UNSECURED_EXTENSION = UnsecuredTokens.PREFIX + "Extension_";
    private static final Pattern EXTENSION_NAME = Pattern.compile("[A-Za-z]+");
    private static final Pattern EXTENSION_VALUE = Pattern.compile("[\\x21-\\x7E \\t\\r\\n]+");
    private static final String RESERVED_NAME = "auth";
    private static final long SECOND_MS = 1000;

    private final TokenSource source;
    private final RenewalWindow window;
    private final Map<String, String> extensions;
    private final Time time;

    @GuardedBy("this")
    private AccessToken token;

    @GuardedBy("this")
    private long renewalMs;

    OAuthBearerLogin(TokenSource source, RenewalWindow window, Map<String, String> extensions, Time time) {
        this.source = source;
        this.window = window;
        this.extensions = extensions;
        this.time = time;
    }

    /**
     * Creates the login from its entry and the parsed settings {@code sasl.login.*} and {@code sasl.oauthbearer.*}.
     *
     * @throws ConfigException if there is no source of tokens, or an option is invalid
     */
    public static OAuthBearerLogin of(JaasEntry entry, Map<String, Object> settings) {
        RenewalWindow window = new RenewalWindow(
                (Double) settings.get("sasl.login.refresh.window.factor"),
                (Double) settings.get("sasl.login.refresh.window.jitter"),
                SECOND_MS * (Short) settings.get("sasl.login.refresh.min.period.seconds"),
                SECOND_MS * (Short) settings.get("sasl.login.refresh.buffer.seconds"));
        return new OAuthBearerLogin(TokenSources.of(entry, settings), window, extensions(entry.options()), Time.SYSTEM);
    }

    private static Map<String, String> extensions(Map<String, String> options) {
        Map<String, String> extensions = new TreeMap<>();
        options.forEach((option, value) -> {
            for (String prefix : new String[] {EXTENSION, UNSECURED_EXTENSION}) {
                if (option.startsWith(prefix)) {
                    extensions.put(checkedName(option.substring(prefix.length())), checkedValue(option, value));
                }
            }
        });
        return extensions;
    }

    private static String checkedName(String name) {
        if (!EXTENSION_NAME.matcher(name).matches() || name.equals(RESERVED_NAME)) {
            throw new ConfigException(
                    "'" + name + "' cannot be the name of a SASL extension: it has letters only, and is" + " not '"
                            + RESERVED_NAME + "'");
        }
        return name;
    }

    private static String checkedValue(String option, String value) {
        if (!EXTENSION_VALUE.matcher(value).matches()) {
            throw new ConfigException("The value of " + option + " is empty or has a character that is not in ASCII");
        }
        return value;
    }

    @Override
    public boolean canBlock() {
        return true;
    }

    @Override
    public SaslClient newClient(String serverHost) throws SaslException {
        return new OAuthBearerClient(validToken().value(), extensions);
    }

    private synchronized AccessToken validToken() throws SaslException {
        long nowMs = time.milliseconds();
        if (token != null && nowMs < renewalMs) {
            return token;
        }
        try {
            token = AccessToken.parse(source.fetch(), nowMs);
            renewalMs = window.renewalMs(
                    token.startMs(),
                    token.expiryMs(),
                    ThreadLocalRandom.current().nextDouble());
        } catch (IOException e) {
            if (token == null || nowMs >= token.expiryMs()) {
                throw new SaslException("No OAuth token: " + e.getMessage(), e);
            }
            Logger log = LoggerFactory.getLogger(OAuthBearerLogin.class);
            log.warn("Could not renew the OAuth token. Using the present one, which is still valid", e);
        }
        return token;
    }
}
