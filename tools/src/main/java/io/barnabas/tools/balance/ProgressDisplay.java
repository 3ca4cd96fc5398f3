package io.barnabas.tools.balance;

import static io.barnabas.common.Quantities.count;

import io.barnabas.clients.admin.Admin;
import io.barnabas.clients.admin.CallOptions;
import io.barnabas.common.message.DescribeBalancerResponseData;
import io.barnabas.common.protocol.ApiException;
import io.barnabas.common.protocol.Errors;
import io.barnabas.tools.TerminalLine;
import io.barnabas.tools.TerseException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * Shows the progress of the balancer's task. A terminal gets one line that is redrawn, and other output gets a line when it has
 * changed. The reasons for waiting are too long to be redrawn, so they always get lines of their own.
 */
final class ProgressDisplay {
    static final long POLL_MS = 1000;

    /**
     * The number of failed polls in a row after which the command gives up. Each takes at least a second, so the balancer's broker has
     * minutes for a restart.
     */
    private static final int MAX_FAILED_POLLS = 300;

    /** The polls after which a handover without progress is given up. The controller needs up to two replica.lag.time.max.ms. */
    private static final int MAX_STALLED_POLLS = 300;

    private static final CallOptions POLL = new CallOptions(10_000);
    private static final String NO_BALANCER =
            "No balancer answers. Its work goes on when a Barnabas broker takes over.";
    private static final int POLLS_PER_LINE = 10;
    private static final int BAR_WIDTH = 20;

    private final PrintStream out;
    private final boolean terminal;
    private final long pollMs;
    private final TerminalLine line;

    /** The lines that were current at the last output. */
    private List<String> printed = List.of();

    private int pollsUntilNextLine;
    private long mostBytes;

    ProgressDisplay(PrintStream out, boolean terminal, long pollMs) {
        this.out = out;
        this.terminal = terminal;
        this.pollMs = pollMs;
        this.line = new TerminalLine(out);
    }

    /**
     * Returns the balancer's state when the work has ended.
     *
     * @throws TerseException if no balancer answers for a long time
     */
    DescribeBalancerResponseData follow(Admin admin, Predicate<DescribeBalancerResponseData> hasEnded)
            throws ExecutionException, InterruptedException {
        try {
            int failures = 0;
            while (failures < MAX_FAILED_POLLS) {
                DescribeBalancerResponseData state = poll(admin);
                if (state == null) {
                    failures++;
                    show(null, List.of(NO_BALANCER));
                } else if (hasEnded.test(state)) {
                    return state;
                } else {
                    failures = 0;
                    show(progress(state), waiting(state));
                }
                Thread.sleep(pollMs);
            }
            throw new TerseException(
                    "No balancer has answered for a long time.", "start a Barnabas broker, then use --status.");
        } finally {
            line.erase();
        }
    }

    /**
     * Returns the balancer's state when all leadership that can move has left a broker, or has returned to it.
     *
     * @throws TerseException if none moves for a long time
     */
    DescribeBalancerResponseData followHandover(Admin admin, int broker)
            throws ExecutionException, InterruptedException {
        try {
            int fewest = Integer.MAX_VALUE;
            for (int stalled = 0; stalled < MAX_STALLED_POLLS; stalled++) {
                DescribeBalancerResponseData state = poll(admin);
                if (state == null) {
                    show(null, List.of(NO_BALANCER));
                } else {
                    int pending = BalanceReport.handoverOf(broker, state).pending();
                    if (pending == 0) {
                        return state;
                    }
                    stalled = pending < fewest ? 0 : stalled;
                    fewest = Math.min(fewest, pending);
                    show("Waiting for the leadership of " + count(pending, "partition") + " to move.", List.of());
                }
                Thread.sleep(pollMs);
            }
            throw new TerseException(
                    "No leadership has moved for a long time. The cluster keeps trying.",
                    "--status shows what is left.");
        } finally {
            line.erase();
        }
    }

    /** Returns null after a failure that the death of a broker can explain. */
    private static DescribeBalancerResponseData poll(Admin admin) throws ExecutionException, InterruptedException {
        try {
            return admin.privateCalls().describeBalancer(0, POLL).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ApiException api
                    && (api.error().retriable() || api.error() == Errors.UNSUPPORTED_VERSION)) {
                return null;
            }
            throw e;
        }
    }

    /** Returns null while there are no moves. */
    private String progress(DescribeBalancerResponseData state) {
        if (state.remainingMoves() == 0) {
            return null;
        }
        // A new plan can add work.
        mostBytes = Math.max(mostBytes, state.remainingBytes());
        int percent = mostBytes == 0 ? 0 : (int) (100 * (mostBytes - state.remainingBytes()) / mostBytes);
        int filled = percent * BAR_WIDTH / 100;
        return (terminal ? "[" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "] " : "") + percent
                + "%, left: " + BalanceReport.work(state.remainingMoves(), state.remainingBytes(), state.remainingMs());
    }

    private static List<String> waiting(DescribeBalancerResponseData state) {
        List<String> reasons = new ArrayList<>(state.waiting());
        if (state.mode().equals("off")) {
            reasons.add("The balancer was switched off, and cancels its moves.");
        }
        return reasons;
    }

    private void show(String progress, List<String> waiting) {
        List<String> lines = new ArrayList<>();
        if (!terminal && progress != null) {
            lines.add(progress);
        }
        waiting.forEach(reason -> lines.add("Waiting: " + reason));
        if (--pollsUntilNextLine <= 0) {
            for (String each : lines) {
                if (!printed.contains(each)) {
                    line.erase();
                    out.println(each);
                    pollsUntilNextLine = POLLS_PER_LINE;
                }
            }
            printed = lines;
        }
        if (terminal) {
            line.show(progress != null ? progress : waiting.isEmpty() ? "Measuring the cluster..." : "Waiting...");
        }
    }
}
