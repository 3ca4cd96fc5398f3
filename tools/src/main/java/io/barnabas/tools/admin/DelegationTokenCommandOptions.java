package io.barnabas.tools.admin;

import io.barnabas.cli.GivenOptions;
import io.barnabas.cli.Heading;
import io.barnabas.cli.UsageException;
import io.barnabas.tools.JsonOption;
import io.barnabas.tools.SharedHelp;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code kafka-delegation-tokens.sh}. */
final class DelegationTokenCommandOptions {
    @Heading("Actions (choose one)")
    @Option(
            names = "--create",
            description = "Create a token, and print its id and HMAC. Needs --max-life-time-period.")
    boolean create;

    @Option(
            names = "--describe",
            description = "Print the tokens of the owners in --owner-principal. --json leaves out their HMACs.")
    boolean describe;

    @Option(names = "--renew", description = "Extend a token. Needs --hmac and --renew-time-period.")
    boolean renew;

    @Option(names = "--expire", description = "End a token. Needs --hmac and --expiry-time-period.")
    boolean expire;

    @Heading("Connection")
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = SharedHelp.BOOTSTRAP_SERVER)
    String bootstrapServer;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description =
                    "A properties file with client settings that log in with SASL or a TLS certificate. Required.")
    String commandConfig;

    @Heading("For --create and --describe")
    @Option(
            names = "--owner-principal",
            paramLabel = "TYPE:NAME",
            arity = "0..1",
            description =
                    "An owner, such as User:alice. Repeatable for --describe. Default for --create: the user who logs in.")
    List<String> owners = new ArrayList<>();

    @Option(
            names = "--renewer-principal",
            paramLabel = "TYPE:NAME",
            arity = "0..1",
            description = "A user who may renew the new token, besides its owner. Repeatable.")
    List<String> renewers = new ArrayList<>();

    @Option(
            names = "--max-life-time-period",
            paramLabel = "MS",
            description =
                    "The age at which the new token ends even if it is renewed. -1 means the broker's delegation.token.max.lifetime.ms.")
    long maxLifetimeMs;

    @Heading("For --renew and --expire")
    @Option(
            names = "--hmac",
            paramLabel = "BASE64",
            description = "The token's secret, as --create and --describe print it.")
    String hmac;

    @Option(
            names = "--renew-time-period",
            paramLabel = "MS",
            description =
                    "How long from now the renewed token is valid. -1 means the broker's delegation.token.expiry.time.ms.")
    long renewPeriodMs;

    @Option(
            names = "--expiry-time-period",
            paramLabel = "MS",
            description = "How long from now until the token expires. -1 deletes it at once.")
    long expiryPeriodMs;

    @Mixin
    final JsonOption json = new JsonOption();

    /** @throws UsageException if an option is missing, or options do not go together */
    void check(GivenOptions given) {
        if (given.among("create", "renew", "expire", "describe").size() != 1) {
            throw new UsageException(
                    "Command must include exactly one action: --create, --renew, --expire or --describe");
        }
        given.require("bootstrap-server", "command-config");
        if (create) {
            given.require("max-life-time-period");
        } else if (renew) {
            given.require("hmac", "renew-time-period");
        } else if (expire) {
            given.require("hmac", "expiry-time-period");
        }
        given.exclude("json", "create", "renew", "expire");
        given.exclude("create", "hmac", "renew-time-period", "expiry-time-period");
        given.exclude("renew", "renewer-principal", "max-life-time-period", "expiry-time-period", "owner-principal");
        given.exclude("expire", "max-life-time-period", "renew-time-period", "owner-principal");
        given.exclude("describe", "renew-time-period", "max-life-time-period", "hmac", "expiry-time-period");
    }

    /** @throws UsageException if it is not Base64; the message does not contain the secret */
    byte[] hmacBytes() {
        try {
            return Base64.getDecoder().decode(hmac);
        } catch (IllegalArgumentException e) {
            throw new UsageException("The argument of --hmac is not Base64", "copy the column HMAC of --describe.");
        }
    }

    /**
     * The principals among the arguments of an option, which may be empty.
     *
     * @throws UsageException if one has no type
     */
    static List<String> principals(List<String> arguments) {
        List<String> principals = arguments.stream()
                .map(String::trim)
                .filter(principal -> !principal.isEmpty())
                .toList();
        for (String principal : principals) {
            if (principal.indexOf(':') < 0) {
                throw new UsageException(
                        "expected a string in format principalType:principalName but got " + principal);
            }
        }
        return principals;
    }
}
