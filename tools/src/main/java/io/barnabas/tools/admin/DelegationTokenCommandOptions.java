package io.barnabas.tools.admin;

import io.barnabas.tools.Options;
import io.barnabas.tools.UsageException;
import java.util.List;

/** Defines and validates the options of {@code kafka-delegation-tokens.sh}. */
final class DelegationTokenCommandOptions {
    static final String SERVER = "bootstrap-server";
    static final String CONFIG = "command-config";
    static final String CREATE = "create";
    static final String RENEW = "renew";
    static final String EXPIRE = "expire";
    static final String DESCRIBE = "describe";
    static final String HMAC = "hmac";
    static final String OWNER = "owner-principal";
    static final String RENEWER = "renewer-principal";
    static final String MAX_LIFE_TIME = "max-life-time-period";
    static final String RENEW_TIME = "renew-time-period";
    static final String EXPIRY_TIME = "expiry-time-period";

    private final Options options = model();

    static Options model() {
        return new Options("kafka-delegation-tokens")
                .flags(CREATE, RENEW, EXPIRE, DESCRIBE, "help", "version")
                .arguments(SERVER, CONFIG, HMAC, MAX_LIFE_TIME, RENEW_TIME, EXPIRY_TIME)
                .optionalArgument(OWNER, "")
                .optionalArgument(RENEWER, "");
    }

    Options given() {
        return options;
    }

    /** @throws UsageException if an option is missing, or options do not go together */
    void check() {
        if (List.of(CREATE, RENEW, EXPIRE, DESCRIBE).stream()
                        .filter(options::has)
                        .count()
                != 1) {
            throw new UsageException(
                    "Command must include exactly one action: --create, --renew, --expire or --describe");
        }
        require(SERVER, CONFIG);
        if (options.has(CREATE)) {
            require(MAX_LIFE_TIME);
            refuse(CREATE, HMAC, RENEW_TIME, EXPIRY_TIME);
        } else if (options.has(RENEW)) {
            require(HMAC, RENEW_TIME);
            refuse(RENEW, RENEWER, MAX_LIFE_TIME, EXPIRY_TIME, OWNER);
        } else if (options.has(EXPIRE)) {
            require(HMAC, EXPIRY_TIME);
            refuse(EXPIRE, MAX_LIFE_TIME, RENEW_TIME, OWNER);
        } else {
            refuse(DESCRIBE, RENEW_TIME, MAX_LIFE_TIME, HMAC, EXPIRY_TIME);
        }
    }

    private void require(String... required) {
        for (String option : required) {
            if (!options.has(option)) {
                throw new UsageException("Missing required argument \"[" + option + "]\"");
            }
        }
    }

    private void refuse(String action, String... refused) {
        for (String option : refused) {
            if (options.has(option)) {
                throw new UsageException("Option \"[" + action + "]\" can't be used with option \"[" + option + "]\"");
            }
        }
    }

    /**
     * The principals that an option names.
     *
     * @throws IllegalArgumentException if one has no type
     */
    List<String> principals(String option) {
        List<String> principals = options.values(option).stream()
                .map(String::trim)
                .filter(principal -> !principal.isEmpty())
                .toList();
        for (String principal : principals) {
            if (principal.indexOf(':') < 0) {
                throw new IllegalArgumentException(
                        "expected a string in format principalType:principalName but got " + principal);
            }
        }
        return principals;
    }
}
