package io.barnabas.tools.groups;

import io.barnabas.cli.Syntax;
import io.barnabas.clients.errors.ClientExceptions;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.tools.RepeatedError;
import io.barnabas.tools.TerseException;
import io.barnabas.tools.Tool;
import java.io.PrintStream;

/** The base of the commands for groups. It reports their failures. */
abstract class GroupTool extends Tool {
    GroupTool(PrintStream out, PrintStream err) {
        super(Syntax.JOPT, out, err);
    }

    /**
     * The start of the line on standard output by which scripts for Apache's command notice a failed request, because that command
     * then exits with 0. Null to report the failure only on standard error.
     */
    abstract String failurePrefix();

    /** The stream for the errors and warnings that Apache's command prints on standard output. */
    PrintStream messages() {
        return out;
    }

    @Override
    protected final int failed(Exception thrown) {
        if (thrown instanceof TerseException refusal) {
            err.println(refusal.getMessage());
            hint(refusal.hint());
            return FAILURE;
        }
        if (!(thrown instanceof GroupCommandException failure)) {
            return super.failed(thrown);
        }
        String prefix = failurePrefix();
        if (prefix == null) {
            err.println(failure.getMessage());
        } else {
            RepeatedError.print(messages(), prefix + failure.getMessage(), err, failure.kafkaText());
        }
        if (failure.getMessage().equals(GroupLister.NO_BROKERS)
                && failure.getCause() instanceof ApiException refusal
                && ClientExceptions.isAuthentication(refusal)) {
            err.println("Caused by: " + kafkaText(refusal));
        }
        if (failure.hint() != null) {
            hint(failure.hint());
        } else if (failure.getCause() != null) {
            hint(reason(failure.getCause()));
        }
        return FAILURE;
    }

    /** Prefers the cause that prevented a response, because it says more than the time-out. */
    static Throwable reason(Throwable failure) {
        return failure.getCause() instanceof ApiException cause ? cause : failure;
    }
}
