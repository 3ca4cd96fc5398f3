package io.barnabas.common.security.oauthbearer;

import io.barnabas.common.Time;
import io.barnabas.common.config.ConfigException;
import io.barnabas.common.security.jaas.JaasEntry;
import io.barnabas.common.security.sasl.LoginUnavailableException;
import io.barnabas.common.security.sasl.RenewalWindow;
import io.barnabas.common.security.sasl.RenewedCredential;
import io.barnabas.common.security.sasl.RenewedCredential.Issued;
import io.barnabas.common.security.sasl.SaslLogin;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/** The login of a client with OAuth tokens, which are renewed in the background. */
public final class OAuthBearerLogin implements SaslLogin {
    private static final String EXTENSION = "extension_";
    private static final String UNSECURED_EXTENSION = UnsecuredTokens.PREFIX + "Extension_";
    private static final Pattern EXTENSION_NAME = Pattern.compile("[A-Za-z]+");
    private static final Pattern EXTENSION_VALUE = Pattern.compile("[\\x21-\\x7E \\t\\r\\n]+");
    private static final String RESERVED_NAME = "auth";
    private static final long SECOND_MS = 1000;

    private final RenewedCredential<String> token;
    private final Map<String, String> extensions;

    OAuthBearerLogin(TokenSource source, RenewalWindow window, Map<String, String> extensions, Time time) {
        this.token = new RenewedCredential<>("OAuth token", "OAuth provider", () -> fetch(source, window, time), time);
        this.extensions = extensions;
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
        return new OAuthBearerClient(token.get(), extensions);
    }

    @Override
    public void startRenewal() {
        token.start();
    }

    @Override
    public void stopRenewal() {
        token.close();
    }

    private static Issued<String> fetch(TokenSource source, RenewalWindow window, Time time) throws SaslException {
        try {
            AccessToken fetched = AccessToken.parse(source.fetch(), time.milliseconds());
            double random = ThreadLocalRandom.current().nextDouble();
            return new Issued<>(
                    fetched.value(),
                    window.renewalMs(fetched.startMs(), fetched.expiryMs(), random),
                    fetched.expiryMs());
        } catch (LoginUnavailableException e) {
            throw e;
        } catch (IOException e) {
            throw new SaslException("No OAuth token: " + e.getMessage(), e);
        }
    }
}
