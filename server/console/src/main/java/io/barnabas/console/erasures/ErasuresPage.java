package io.barnabas.console.erasures;

import io.barnabas.common.Time;
import io.barnabas.common.Uuid;
import io.barnabas.common.message.DescribeErasuresRequestData;
import io.barnabas.common.message.DescribeErasuresResponseData;
import io.barnabas.common.message.DescribeErasuresResponseData.DescribedErasure;
import io.barnabas.common.message.DescribeErasuresResponseData.ErasedReplica;
import io.barnabas.common.protocol.Errors;
import io.barnabas.console.access.User;
import io.barnabas.console.page.Address;
import io.barnabas.console.page.Commands;
import io.barnabas.console.page.Frame;
import io.barnabas.console.page.Page;
import io.barnabas.console.page.ReplicaNote;
import io.barnabas.console.page.Section;
import io.barnabas.console.page.Slice;
import io.barnabas.console.page.Sorting;
import io.barnabas.console.page.Templates;
import io.barnabas.http.Request;
import io.barnabas.http.Response;
import io.barnabas.server.link.BrokerClient;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** The erasures whose topics the user may all describe: the open ones first, and then the newest ones. */
public final class ErasuresPage implements Page {
    private static final String PATH = Section.ERASURES.path();
    /** The most open erasures whose details are shown. Each takes a request that reads the receipts of all brokers. */
    private static final int MAX_EXPLAINED = 5;

    private final BrokerClient brokers;
    private final Supplier<Commands> commands;
    private final Time time;
    private final int brokerId;
    private final Templates templates;

    /** An open erasure with the replicas that have not confirmed. */
    public record Open(DescribedErasure erasure, List<ReplicaNote> unsigned) {}

    /**
     * The content of the page.
     *
     * @param address the address of this page with its parameters
     * @param problem why the erasures are not known; null if they are
     * @param open the oldest open ones
     */
    public record Erasures(
            String address,
            String problem,
            List<Open> open,
            Sorting<DescribedErasure> by,
            Slice<DescribedErasure> all,
            long nowMs,
            Commands commands) {}

    public ErasuresPage(
            BrokerClient brokers, Supplier<Commands> commands, Time time, int brokerId, Templates templates) {
        this.brokers = brokers;
        this.commands = commands;
        this.time = time;
        this.brokerId = brokerId;
        this.templates = templates;
    }

    @Override
    public Response show(Request request, User user) {
        DescribeErasuresResponseData response = request(Uuid.ZERO_UUID);
        List<DescribedErasure> all = response.erasures().stream()
                .filter(erasure -> erasure.topics().stream().allMatch(user::maySeeTopic))
                .sorted(Comparator.comparing((DescribedErasure erasure) -> !isOpen(erasure))
                        .thenComparingLong(erasure -> isOpen(erasure) ? erasure.createdMs() : -erasure.createdMs()))
                .toList();
        // An erasure may end between the two requests.
        List<Open> open = all.stream()
                .filter(ErasuresPage::isOpen)
                .limit(MAX_EXPLAINED)
                .flatMap(erasure -> request(erasure.id()).erasures().stream())
                .filter(ErasuresPage::isOpen)
                .map(erasure -> new Open(erasure, unsigned(erasure)))
                .toList();
        String from = request.parameter(Slice.FROM);
        String sort = request.parameter(Sorting.SORT);
        Sorting<DescribedErasure> by = sorting(sort);
        return templates.render(
                "erasures",
                new Frame(Section.ERASURES.title(), Section.ERASURES, user, brokerId),
                new Erasures(
                        Address.of(PATH, Sorting.SORT, sort, Slice.FROM, from),
                        response.errorCode() == Errors.NONE.code()
                                ? null
                                : "The erasures are not known: this broker answers with "
                                        + Errors.forCode(response.errorCode()) + ". Check its connection to ZooKeeper.",
                        open,
                        by,
                        Slice.of(by.sort(all), from, index -> Address.of(PATH, Sorting.SORT, sort, Slice.FROM, index)),
                        time.milliseconds(),
                        commands.get()));
    }

    private static Sorting<DescribedErasure> sorting(String sort) {
        return new Sorting<DescribedErasure>(sort, value -> Address.of(PATH, Sorting.SORT, value))
                .text("id", erasure -> erasure.id().toString())
                .text("state", DescribedErasure::state)
                .text("topics", erasure -> String.join(", ", erasure.topics()))
                .number("keys", DescribedErasure::keys)
                .text("reference", DescribedErasure::reference)
                .text("user", DescribedErasure::principal)
                .number("requested", DescribedErasure::createdMs)
                .number("took", erasure -> erasure.endedMs() < 0 ? null : erasure.endedMs() - erasure.createdMs());
    }

    private DescribeErasuresResponseData request(Uuid id) {
        DescribeErasuresResponseData response = BrokerClient.await(brokers.send(
                brokerId, new DescribeErasuresRequestData().setId(id), 0, (DescribeErasuresResponseData read) -> read));
        return response != null
                ? response
                : new DescribeErasuresResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code());
    }

    private static boolean isOpen(DescribedErasure erasure) {
        return erasure.state().equals("open");
    }

    /** Lists the replicas without a receipt. Those that are still working come last, because they need no operator. */
    private static List<ReplicaNote> unsigned(DescribedErasure erasure) {
        return erasure.replicas().stream()
                .filter(replica -> !replica.state().equals("signed"))
                .sorted(Comparator.comparing(replica -> replica.state().equals("working")))
                .map(replica -> new ReplicaNote(
                        replica.topic() + "-" + replica.partition(), replica.brokerId(), reason(replica)))
                .toList();
    }

    private static String reason(ErasedReplica replica) {
        return switch (replica.state()) {
            case "absent" -> "The broker does not run. It erases when it returns.";
            case "apache" ->
                "The broker runs Apache Kafka, which cannot erase. Run it with Barnabas, or move the replica.";
            case "failing" -> replica.problem();
            default ->
                replica.endOffset() < 0 ? "It waits for the end offset from the partition's leader." : "It is erasing.";
        };
    }
}
