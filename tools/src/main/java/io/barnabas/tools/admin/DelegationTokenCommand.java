package io.barnabas.tools.admin;

import static io.barnabas.tools.admin.DelegationTokenCommandOptions.principals;

import io.barnabas.cli.Syntax;
import io.barnabas.cli.UsesCluster;
import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.clients.admin.CreateDelegationTokenOptions;
import io.barnabas.clients.admin.DelegationToken;
import java.io.IOException;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kafka-delegation-tokens.sh}: creates, renews, expires and describes delegation tokens. */
@UsesCluster(changedBy = {"--create", "--renew", "--expire"})
@Command(
        name = "kafka-delegation-tokens.sh",
        description = "Manages delegation tokens, with which a job logs in for a user without that user's password.",
        footer = {
            "# Create a token that lives for one day at most, and that bob may renew",
            "kafka-delegation-tokens.sh --bootstrap-server localhost:9093 --command-config client.properties --create --max-life-time-period 86400000 --renewer-principal User:bob",
            "# Show the tokens of alice",
            "kafka-delegation-tokens.sh --bootstrap-server localhost:9093 --command-config client.properties --describe --owner-principal User:alice"
        })
public final class DelegationTokenCommand extends AdminTool {
    @Mixin
    final DelegationTokenCommandOptions options = new DelegationTokenCommandOptions();

    private final DelegationTokenTable table;

    DelegationTokenCommand(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
        this.table = new DelegationTokenTable(out, ZoneId.systemDefault());
    }

    public static void main(String[] args) {
        exit(new DelegationTokenCommand(System.out, System.err), args);
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException, IOException {
        options.check(given());
        try (Admin admin = connect(options.bootstrapServer, options.commandConfig, null)) {
            if (options.create) {
                create(admin);
            } else if (options.renew) {
                renew(admin);
            } else if (options.expire) {
                expire(admin);
            } else {
                describe(admin);
            }
        }
        return SUCCESS;
    }

    private void create(Admin admin) throws ExecutionException, InterruptedException {
        List<String> renewers = principals(options.renewers);
        List<String> owners = principals(options.owners);
        out.println("Calling create token operation with renewers :" + renewers + " , max-life-time-period :"
                + options.maxLifetimeMs);
        String owner = owners.isEmpty() ? null : owners.get(0);
        DelegationToken token = admin.createDelegationToken(
                        new CreateDelegationTokenOptions(owner, renewers, options.maxLifetimeMs, null))
                .get();
        out.println("Created delegation token with tokenId : " + token.tokenId());
        table.print(List.of(token));
    }

    private void renew(Admin admin) throws ExecutionException, InterruptedException {
        byte[] hmac = options.hmacBytes();
        long periodMs = options.renewPeriodMs;
        out.println("Calling renew token operation with hmac :" + options.hmac + " , renew-time-period :" + periodMs);
        long expiresMs =
                admin.renewDelegationToken(hmac, periodMs, CallOptions.DEFAULT).get();
        out.print("Completed renew operation. New expiry date : " + table.date(expiresMs));
    }

    private void expire(Admin admin) throws ExecutionException, InterruptedException {
        byte[] hmac = options.hmacBytes();
        long periodMs = options.expiryPeriodMs;
        out.println("Calling expire token operation with hmac :" + options.hmac + " , expire-time-period :" + periodMs);
        long expiresMs =
                admin.expireDelegationToken(hmac, periodMs, CallOptions.DEFAULT).get();
        out.print("Completed expire operation. New expiry date : " + table.date(expiresMs));
    }

    private void describe(Admin admin) throws ExecutionException, InterruptedException {
        List<String> owners = principals(options.owners);
        options.json
                .messages(out, err)
                .println(
                        owners.isEmpty()
                                ? "Calling describe token operation for current user."
                                : "Calling describe token operation for owners: " + owners);
        // An empty list returns no token. Apache's command sends it, too.
        List<DelegationToken> tokens =
                admin.describeDelegationToken(owners, CallOptions.DEFAULT).get();
        options.json.print(new DelegationTokens(tokens), out);
        if (owners.isEmpty()) {
            out.flush();
            hint("name the owner of the tokens, for example --owner-principal User:alice. Without it, brokers return no"
                    + " token.");
        }
    }
}
