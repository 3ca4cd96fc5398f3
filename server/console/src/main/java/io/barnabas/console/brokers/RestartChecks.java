package io.barnabas.console.brokers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.barnabas.common.Time;
import io.barnabas.common.message.DescribeRestartsRequestData;
import io.barnabas.common.message.DescribeRestartsResponseData;
import io.barnabas.common.protocol.Errors;
import io.barnabas.diagnosis.RestartReport;
import io.barnabas.server.link.BrokerClient;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Checks for all brokers whether they may be stopped. A check reads every partition from ZooKeeper, so all pages share its result, and a
 * slow check is repeated less often. Thread-safe.
 */
public final class RestartChecks implements AutoCloseable {
    /** The limit of one check. */
    public static final int TIMEOUT_MS = 60_000;

    private static final long PAGE_WAIT_MS = 500;
    private static final int REUSE_FACTOR = 10;

    private final BrokerClient brokers;
    private final int self;
    private final Time time;

    @GuardedBy("this")
    private CompletableFuture<Result> check;

    private volatile Result last = new Result(null, 0, 0);

    /**
     * The outcome of a check.
     *
     * @param report null if the check has failed
     */
    public record Result(RestartReport report, long startMs, long endMs) {
        private boolean isOutdated(long nowMs) {
            return report == null || Math.abs(nowMs - endMs) >= REUSE_FACTOR * (endMs - startMs);
        }
    }

    /** @param brokers a client of its own, because a slow response delays all later ones on its link */
    public RestartChecks(BrokerClient brokers, int self, Time time) {
        this.brokers = brokers;
        this.self = self;
        this.time = time;
    }

    /** Returns the newest result. That is an earlier one if the running check takes too long for a page. */
    Result read() {
        return current()
                .copy()
                .completeOnTimeout(last, PAGE_WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized CompletableFuture<Result> current() {
        long nowMs = time.milliseconds();
        if (check == null || (check.isDone() && last.isOutdated(nowMs))) {
            check = brokers.send(
                            self,
                            new DescribeRestartsRequestData().setBrokers(null),
                            0,
                            (DescribeRestartsResponseData response) -> response)
                    .handle((response, thrown) -> {
                        RestartReport report = Optional.ofNullable(response)
                                .filter(each -> each.errorCode() == Errors.NONE.code())
                                .map(RestartReport::new)
                                .orElse(null);
                        last = new Result(report, nowMs, time.milliseconds());
                        return last;
                    });
        }
        return check;
    }

    @Override
    public void close() {
        brokers.close();
    }
}
