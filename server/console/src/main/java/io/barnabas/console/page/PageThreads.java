package io.barnabas.console.page;

import io.barnabas.common.Failures;
import io.barnabas.common.concurrent.DaemonThreads;
import io.barnabas.console.access.Access;
import io.barnabas.http.Response;
import io.barnabas.http.Site;
import io.barnabas.server.plugin.PluginException;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread pool that renders pages. Its threads end while the console is not in use. */
public final class PageThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageThreads.class);
    private static final int THREADS = 4;
    private static final int MAX_WAITING = 20;
    private static final long IDLE_S = 30;

    private final Access access;
    private final ErrorPages errors;
    private final ThreadPoolExecutor threads = DaemonThreads.pool("console", THREADS, MAX_WAITING, IDLE_S);

    public PageThreads(Access access, ErrorPages errors) {
        this.access = access;
        this.errors = errors;
    }

    /** The page for the users whom the console admits, and whom {@link OpenPages} lets open it. */
    public Site site(Page page) {
        return (request, reply) -> access.admit(
                request,
                user -> {
                    try {
                        threads.execute(() -> {
                            Response response;
                            try {
                                response = errors.inLayout(OpenPages.show(page, request, user), request, user);
                            } catch (PluginException e) {
                                response = Access.UNDECIDED;
                            } catch (RuntimeException | Error e) {
                                LOG.error("The page {} failed", request.path(), Failures.triage(e));
                                response = Response.text(500, "The page failed. The broker's log says why.");
                            }
                            reply.accept(response);
                        });
                    } catch (RejectedExecutionException e) {
                        reply.accept(Response.text(
                                503,
                                "Too many pages are being made. Try again in a second.",
                                Map.of("Retry-After", "1")));
                    }
                },
                reply);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
